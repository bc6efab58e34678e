/**
 * From protocol level 3 on, links carry the messages that contain values. A link keeps messages in order, paces them,
 * and retransmits lost fragments individually. Like roles, links are deterministic and read no clock.
 */
@NullMarked
package io.synod.link;

import org.jspecify.annotations.NullMarked;
