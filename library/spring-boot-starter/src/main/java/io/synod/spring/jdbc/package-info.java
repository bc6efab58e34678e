/** Keeps a listener's position in the database that the listener writes to. This is no API. */
@NullMarked
package io.synod.spring.jdbc;

import org.jspecify.annotations.NullMarked;
