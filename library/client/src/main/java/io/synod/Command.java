package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method of a replicated object's interface as a command, which changes the state. Each call is stored in the
 * log, and every copy of the object runs each call once. All copies run the calls in the same order.
 *
 * <p>A command must therefore depend only on its arguments, the state and {@link CommandContext}. It must not read a
 * clock, draw random numbers or rely on the order of a {@code HashMap}. If a command throws, the exception is its
 * result, and the changes that it made before throwing remain.
 *
 * <p>The log stores the command's name and the types of its parameters, so neither can change later.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Command {

    /**
     * The command's name in the log, which is the method's name by default. When you rename the method, set this
     * element to the method's old name.
     */
    String value() default "";
}
