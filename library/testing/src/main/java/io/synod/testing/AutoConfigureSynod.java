package io.synod.testing;

import io.synod.Synod;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.test.annotation.DirtiesContext;

/**
 * Gives a test of Spring, such as a {@code @SpringBootTest}, a fresh {@link TestCluster} as a bean. The cluster's first client is
 * the application's {@link Synod}, whatever its properties say. Each test has a cluster and a context of its own; a
 * {@code @DirtiesContext} at the class lets its tests share both.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
public @interface AutoConfigureSynod {

    /** How many members the cluster has, 1 to 9. */
    int members() default 1;
}
