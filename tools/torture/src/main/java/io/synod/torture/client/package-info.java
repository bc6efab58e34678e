/**
 * Uses the clients for TypeScript and Python from Java, for the torture and the system tests. Each client runs in a
 * process of its own, behind a driver. {@code clients/DRIVERS.md} says what a driver reads and writes.
 */
@NullMarked
package io.synod.torture.client;

import org.jspecify.annotations.NullMarked;
