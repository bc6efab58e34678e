package io.synod;

import org.jspecify.annotations.Nullable;

/**
 * The result or the exception of a command or a query.
 *
 * @param value what the call returned; null if it returned nothing
 * @param failure what the call threw; null if it returned normally
 */
public record Outcome(@Nullable Object value, @Nullable Exception failure) {}
