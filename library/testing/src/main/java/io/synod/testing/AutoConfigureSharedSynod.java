package io.synod.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Works as {@link AutoConfigureSynod} does, but leaves the application context in Spring's cache. All tests with the
 * same configuration share one context and one log, so each test should use streams of its own. A test that leaves the
 * cluster damaged needs {@code @DirtiesContext}. If a class has both annotations, this one is ignored.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface AutoConfigureSharedSynod {

    /** How many members the cluster has, 1 to 9. */
    int members() default 1;
}
