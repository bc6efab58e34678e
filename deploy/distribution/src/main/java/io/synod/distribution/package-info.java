/** Makes, in the build, what is installed: archives with and without a Java runtime, and a package for Debian. */
@NullMarked
package io.synod.distribution;

import org.jspecify.annotations.NullMarked;
