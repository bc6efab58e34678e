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
 * Gives each test of JUnit a fresh {@link TestCluster}. A test, and the methods that run before and after each test, get it by a
 * parameter of that type, and its first client by one of the type {@link Synod}.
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

    /** How many members the cluster has, 1 to 9. An annotation at a method wins over one at its class. */
    int members() default 1;
}
