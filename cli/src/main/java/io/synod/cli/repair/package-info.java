/** The commands that check the learners' stores, and fill what no member has. */
@NullMarked
package io.synod.cli.repair;

import org.jspecify.annotations.NullMarked;
