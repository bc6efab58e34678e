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
 * Gives a Spring test, such as a {@code @SpringBootTest}, a fresh {@link TestCluster} as a bean. The client from
 * {@link TestCluster#synod} becomes the application's {@link Synod}, regardless of the application's properties. Each
 * test gets its own cluster and its own application context. To let the tests of a class share the cluster and the
 * context, annotate the class with a plain {@code @DirtiesContext}. The context is then discarded after the class,
 * instead of after each test. {@link AutoConfigureSharedSynod} shares them between classes too.
 *
 * <p>If a listener's database was filled from another cluster, its {@code @SynodReset} method is called at the start.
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
