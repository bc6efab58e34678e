package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Numbers the version of a replicated object's class; without this annotation it is 1. Additions need no new number. A higher number is
 * needed to remove a field, a component, a constant, a case or a command, and to have a {@link Migration} run. A process whose number is
 * below that of the active version cannot run the object.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Version {

    /** The number, from 1. */
    int value();

    /**
     * Whether the version is activated as soon as no running copy is older. Otherwise {@link Replicated#activate} does it, and until then
     * every process can go back to the former version.
     */
    boolean automatic() default true;
}
