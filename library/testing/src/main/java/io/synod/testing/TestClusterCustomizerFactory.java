package io.synod.testing;

import io.synod.Synod;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * Adds the beans of {@link AutoConfigureSynod} to a test's application context. The beans are added before
 * auto-configuration runs, so that the starter does not create a {@link Synod} of its own.
 */
final class TestClusterCustomizerFactory implements ContextCustomizerFactory {

    /** A customizer is a part of the key of a cached context, so a test that wants a fresh one gets no shared one. */
    private record Customizer(int members, boolean isShared) implements ContextCustomizer {

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration merged) {
            BeanDefinitionRegistry beans = (BeanDefinitionRegistry) context.getBeanFactory();
            // The starter's listeners tell by this name that they run in a test.
            beans.registerBeanDefinition("synodTestCluster",
                    BeanDefinitionBuilder.rootBeanDefinition(TestCluster.class, () -> TestCluster.start(members))
                            .setDestroyMethodName("close").getBeanDefinition());
            beans.registerBeanDefinition("synodOfTestCluster",
                    BeanDefinitionBuilder
                            .rootBeanDefinition(Synod.class, () -> context.getBean(TestCluster.class).synod())
                            .addDependsOn("synodTestCluster").setPrimary(true).getBeanDefinition());
        }
    }

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(Class<?> test,
            List<ContextConfigurationAttributes> attributes) {
        AutoConfigureSynod annotation = TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureSynod.class);
        if (annotation != null) {
            return new Customizer(annotation.members(), false);
        }
        var shared = TestContextAnnotationUtils.findMergedAnnotation(test, AutoConfigureSharedSynod.class);
        return shared == null ? null : new Customizer(shared.members(), true);
    }
}
