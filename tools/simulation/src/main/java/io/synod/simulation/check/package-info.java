/**
 * Checkers that stand outside the roles: they see everything and check it against the rules of
 * {@code docs/protocol.md}.
 */
@NullMarked
package io.synod.simulation.check;

import org.jspecify.annotations.NullMarked;
