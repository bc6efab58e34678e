package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the class of a replicated object a version number. A class without this annotation has version 1.
 *
 * <p>You can add commands and fields to a class without changing the number. Raise the number when you remove a
 * command, a field, a record component, an enum constant or a case of a sealed type. Also raise it to run a
 * {@link Migration}. The log records which version is active. A process whose code has a lower version number cannot
 * run the object.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Version {

    /** The version number, which is 1 or more. */
    int value();

    /**
     * Whether the version is activated automatically, as soon as no running copy has older code. If this is false, only
     * {@link Replicated#activate} activates the version, and until then every process can go back to the previous
     * version.
     */
    boolean automatic() default true;
}
