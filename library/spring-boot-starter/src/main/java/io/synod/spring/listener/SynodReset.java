package io.synod.spring.listener;

import io.synod.Position;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that undoes a {@link SynodListener}'s work before values come again after a reset. It runs on the
 * listener's thread, in the transaction that sets the position back. Without a transaction manager, it runs whenever
 * an owner begins at the place of the last reset, which includes the first start.
 *
 * <p>The method returns {@code void}. Without a parameter it must undo everything, and is called only if all values
 * come again. With a {@link Position} as its parameter, it must undo the values from that position on. The position is
 * 1:0 if all values come again.
 *
 * <p>Clear tables with {@code DELETE}. In H2, MySQL, MariaDB and Oracle, {@code TRUNCATE} commits the transaction, and
 * so gives up the lock that keeps a former owner out. A call that fails never counts as done.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SynodReset {

    /** The name of the consumer, which may have placeholders. By default, the only consumer of the same bean. */
    String consumer() default "";
}
