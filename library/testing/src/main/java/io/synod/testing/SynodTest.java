package io.synod.testing;

import io.synod.Synod;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each JUnit test a fresh {@link TestCluster}. A test parameter of type {@code TestCluster} receives the cluster.
 * A parameter of type {@link Synod} receives the cluster's {@linkplain TestCluster#synod client}. The methods that run
 * before and after each test can declare the same parameters.
 *
 * <pre>{@code
 * @SynodTest(members = 3)
 * class LedgerTests {
 *     @Test
 *     void aDepositOutlivesTheLeader(TestCluster cluster, Synod synod) { ... }
 * }
 * }</pre>
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SynodExtension.class)
public @interface SynodTest {

    /** How many members the cluster has, 1 to 9. An annotation on a method overrides the annotation on its class. */
    int members() default 1;
}
