package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A method of a replicated interface that changes the state. Each call is a value of the log, and every copy runs it once, in the same order,
 * so it must depend on its arguments and the state alone: no clock, no random numbers, no order of a {@code HashMap}. What it throws is its
 * result. The log keeps the name and the types of the parameters: a copy that finds a command it does not have stops.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Command {

    /** The name in the log, to be set to the old one where a method is renamed; by default the method's. */
    String value() default "";
}
