/** Rules of the build that hold for all modules together. */
@NullMarked
package io.synod.system.architecture;

import org.jspecify.annotations.NullMarked;
