package io.synod.spring.listener;

import io.synod.Position;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the method that removes what a {@link SynodListener} has made of erased values. It runs on the listener's
 * thread and in its transaction, after the values before the erasure, and before those after it. If it throws, the
 * listener is stuck, and tries again.
 *
 * <p>The method returns {@code void}, and takes the stream's name as a {@code String}, and a {@link Position}. The
 * stream's values before that position are erased. The method gets the erasures of all streams that the token may read,
 * because an erased value leaves its other streams too. It must tolerate an erasure of which it has nothing.
 *
 * <p>A listener with a database does not start without this method. Leave the method empty if the tables have nothing
 * to erase.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface SynodErasure {

    /** The name of the consumer, which may have placeholders. By default, the only consumer of the same bean. */
    String consumer() default "";
}
