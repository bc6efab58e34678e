/**
 * What a reader asks of a learner, and the pages that it gets. Every interface turns its requests into these records.
 */
@NullMarked
package io.synod.read;

import org.jspecify.annotations.NullMarked;
