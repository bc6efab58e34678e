package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the former names of a field, a record component, an enum constant or a case of a sealed type, so that data
 * stored under those names can still be read. You can remove the annotation once a version with the new name is active.
 * For a renamed command, use {@link Command#value} instead.
 */
@Documented
@Target({ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Formerly {

    /** The former names. For a class, give simple names without the package. */
    String[] value();
}
