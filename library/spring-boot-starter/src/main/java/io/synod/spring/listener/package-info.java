/** Methods that handle the values of the log, such as projections into a database. */
@NullMarked
package io.synod.spring.listener;

import org.jspecify.annotations.NullMarked;
