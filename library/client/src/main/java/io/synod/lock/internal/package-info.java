/**
 * The table of locks and the decisions around it. They are no API, and are public only so that the simulation can run
 * them. Like the rest of the locks, they use nothing but the library's API.
 */
@NullMarked
package io.synod.lock.internal;

import org.jspecify.annotations.NullMarked;
