package io.synod.response;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Says what {@code openapi.json} tells about a record or one of its components, beyond what the Java types say. A
 * component that is {@code @Nullable} may be null in the JSON, or is absent if {@link OmitsNull} leaves it out.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface JsonDoc {

    /** The description, without a full stop at its end. */
    String value() default "";

    /** The name of a type's schema. Generated clients show that name, so it must stay when a class is renamed. */
    String name() default "";

    /**
     * Further keywords of JSON Schema, as the members of an object with single quotes, such as
     * {@code 'format':'date-time'}.
     */
    String keywords() default "";

    /** The types of which a message has exactly one. An interface names them. */
    Class<?>[] oneOf() default {};

    /** Whether a {@code @Nullable} component may be null and may also be absent. */
    boolean optional() default false;

    /** Whether a component's objects may change with any version, so that their members are not described. */
    boolean opaque() default false;
}
