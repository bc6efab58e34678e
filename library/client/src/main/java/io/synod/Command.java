package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method of a replicated interface that changes the state. Each call is a value of the log, and every copy runs it once, in the same order,
 * so it must depend on its arguments, the state and {@link CommandContext} alone: no clock, no random numbers, no order of a {@code HashMap}. What it
 * throws is its result, and what it has changed until then stays. The log keeps the name and the types of the parameters, which cannot change.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Command {

    /** The name in the log, to be set to the old one where a method is renamed; by default the method's. */
    String value() default "";
}
