/**
 * The model of Synod's promises. It judges a {@link io.synod.model.History} of calls and answers, as applications saw
 * them. The model uses no code of the product, so that a mistake in the product cannot also be a mistake in its judge.
 */
@NullMarked
package io.synod.model;

import org.jspecify.annotations.NullMarked;
