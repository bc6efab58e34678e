/** Prepares the files that a checkout runs and that the archives are packed from. It runs at the end of the build. */
@NullMarked
package io.synod.distribution;

import org.jspecify.annotations.NullMarked;
