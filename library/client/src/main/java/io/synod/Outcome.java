package io.synod;

import org.jspecify.annotations.Nullable;

/**
 * What a command or a query came to.
 *
 * @param value what it returned; null for nothing
 * @param failure what it threw; null if it returned
 */
public record Outcome(@Nullable Object value, @Nullable Exception failure) {}
