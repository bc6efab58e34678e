package io.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextManager;

@Timeout(60)
@Tag("slow")
class AutoConfigureSharedSynodTests {

    @SpringBootTest(classes = AutoConfigureSynodTests.Application.class)
    @AutoConfigureSharedSynod
    abstract static class Base {}

    static class First extends Base {}

    static class Second extends Base {}

    @AutoConfigureSynod
    static class Fresh extends Base {}

    /** Takes a class through the life of one test, and returns the cluster that it has had. */
    private static TestCluster clusterOf(Object test) throws Exception {
        TestContextManager manager = new TestContextManager(test.getClass());
        manager.beforeTestClass();
        var context = manager.getTestContext().getApplicationContext();
        TestCluster cluster = context.getBean("synodTestCluster", TestCluster.class);
        manager.afterTestMethod(test, Object.class.getMethod("toString"), null);
        manager.afterTestClass();
        return cluster;
    }

    @Test
    void classesShareAClusterUnlessTheyAskForAFreshOne() throws Exception {
        try {
            TestCluster shared = clusterOf(new First());

            assertThat(clusterOf(new Fresh())).isNotSameAs(shared);
            assertThat(clusterOf(new Second())).isSameAs(shared);
        } finally {
            new TestContextManager(First.class).getTestContext().markApplicationContextDirty(null);
        }
    }
}
