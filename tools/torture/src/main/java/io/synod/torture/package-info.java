/** The command that harms a real local cluster under load, and checks the whole history afterwards. */
@NullMarked
package io.synod.torture;

import org.jspecify.annotations.NullMarked;
