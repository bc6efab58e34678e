/** Links carry the messages that have values from protocol level 3 on: in order, paced, and repeated fragment by fragment.
 * Like roles they are deterministic and read no clock. */
@NullMarked
package io.synod.link;

import org.jspecify.annotations.NullMarked;
