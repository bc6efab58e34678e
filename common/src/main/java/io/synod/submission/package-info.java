/** Passes values from many threads to one client, and passes their outcomes back. */
@NullMarked
package io.synod.submission;

import org.jspecify.annotations.NullMarked;
