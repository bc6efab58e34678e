/** Asks the services of any cluster for their state, and shows that state in {@code synod status}. */
@NullMarked
package io.synod.cli.status;

import org.jspecify.annotations.NullMarked;
