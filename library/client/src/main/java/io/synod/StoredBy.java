package io.synod;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names, on the interface of a replicated object, the codec of a type that the library cannot store by itself. The codec is used wherever
 * exactly that type is declared. It must give equal values the same bytes, and go on reading what its earlier versions wrote.
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Repeatable(StoredBy.List.class)
public @interface StoredBy {

    /** The type that is stored. */
    Class<?> type();

    /** Its codec, which has a constructor without arguments. */
    Class<? extends Codec<?>> codec();

    /** Holds several of these annotations. */
    @Documented
    @Target(ElementType.TYPE)
    @Retention(RetentionPolicy.RUNTIME)
    @interface List {

        /** The annotations. */
        StoredBy[] value();
    }
}
