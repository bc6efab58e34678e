/**
 * From protocol level 3 on, links carry the messages that have values. A link keeps messages in order, paces them, and
 * retransmits single fragments. Like roles, links are deterministic and read no clock.
 */
@NullMarked
package io.synod.link;

import org.jspecify.annotations.NullMarked;
