/**
 * The doors through which a torture uses a cluster. A {@code Door} calls the product as the manual tells users to, and
 * records each call and each answer in the history. {@link io.synod.torture.door.Doors} lists the doors of a run.
 */
@NullMarked
package io.synod.torture.door;

import org.jspecify.annotations.NullMarked;
