/**
 * The machinery behind the API in {@code io.synod}. Only Synod's own modules may use it, because any release may change
 * it. The machinery never uses the API: {@code replicate} builds on {@code append}, {@code read} and {@code state}, and
 * those three do not know each other.
 */
@NullMarked
package io.synod.internal;

import org.jspecify.annotations.NullMarked;
