package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the codec for a type that the library cannot store by itself. Put this annotation on the interface of the
 * replicated object. The library uses the codec wherever the declared type is exactly the given type. The codec must
 * encode equal values as the same bytes, and must always be able to decode the bytes that its earlier versions wrote.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(StoredBy.List.class)
public @interface StoredBy {

    /** The type that is stored. */
    Class<?> type();

    /** The codec for the type. It must have a constructor without arguments. */
    Class<? extends Codec<?>> codec();

    /** Holds several {@link StoredBy} annotations of one interface. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {

        /** The annotations. */
        StoredBy[] value();
    }
}
