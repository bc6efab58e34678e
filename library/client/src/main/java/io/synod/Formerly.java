package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives the names under which a field, a record component, a constant of an enum or a case of a sealed type was stored before. The
 * annotation may go once a version with the new name is active. A renamed command keeps its name by {@link Command#value}.
 */
@Documented
@Target({ElementType.FIELD, ElementType.RECORD_COMPONENT, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Formerly {

    /** The former names; of a class its simple names. */
    String[] value();
}
