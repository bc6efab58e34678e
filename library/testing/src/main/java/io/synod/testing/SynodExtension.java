package io.synod.testing;

import io.synod.Synod;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts the cluster of a {@link SynodTest} when a test first asks for it, and closes it after that test. */
final class SynodExtension implements ParameterResolver, AfterEachCallback {

    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SynodExtension.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == TestCluster.class || type == Synod.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            throw new ParameterResolutionException("each test has a cluster of its own, so only a test and its"
                    + " @BeforeEach and @AfterEach methods can ask for it; to share a "
                    + "cluster among the tests of a class, use TestCluster.start");
        }
        ExtensionContext.Store store = context.getStore(NAMESPACE);
        TestCluster cluster = store.get(TestCluster.class, TestCluster.class);
        if (cluster == null) {
            cluster = TestCluster.start(members(context));
            store.put(TestCluster.class, cluster);
        }
        return parameter.getParameter().getType() == Synod.class ? cluster.synod() : cluster;
    }

    /**
     * Returns the number of members from the nearest {@link SynodTest} annotation. The search begins at the test
     * method, and continues with its class and then the enclosing classes.
     */
    private static int members(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), SynodTest.class).map(SynodTest::members)
                .orElseGet(() -> members(context.getParent().orElseThrow()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        TestCluster cluster = context.getStore(NAMESPACE).remove(TestCluster.class, TestCluster.class);
        if (cluster != null) {
            cluster.close();
        }
    }
}
