package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.OverridingClassLoader;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("unused") // The container calls the methods.
class DeafListenerTests extends Applications {

    static class Orders {
        @SynodListener(consumer = "c", streams = "${streams:s}")
        void on(String value) {}
    }

    static class LazyBeans {
        @Bean
        @Lazy
        Object hidden() {
            return new Orders();
        }

        @Bean
        @Lazy
        Orders declared() {
            return new Orders();
        }
    }

    static class UserAtTheStart {
        @EventListener
        void onStarted(ContextRefreshedEvent event) {
            var _ = event.getApplicationContext().getBean("hidden");
        }
    }

    static class MadeByHand {
        MadeByHand(AutowireCapableBeanFactory beans) {
            var _ = beans.initializeBean(new Orders(), "hidden");
        }
    }

    @Test
    void aLazyBeanListensIfItsClassIsDeclaredAndCanOtherwiseNotBeMade() {
        assertThatThrownBy(() -> start(LazyBeans.class, UserAtTheStart.class)).rootCause()
                .hasMessageContainingAll("can never be called", "Orders", "'hidden'", "@Lazy(false)");
        assertThatThrownBy(() -> start(MadeByHand.class))
                .hasMessageContainingAll("can never be called", "'hidden'");

        reach(start(LazyBeans.class), append("a"));
    }

    static class Absent {}

    static class WithOptionalPart {
        void use(Absent absent) {}
    }

    static class ListeningWithOptionalPart extends WithOptionalPart {
        @SynodListener(consumer = "c")
        void on(String value) {}
    }

    @Test
    void aClassWhoseMethodsCannotBeLoadedIsRefusedOnlyIfItHasAListener() throws ClassNotFoundException {
        ClassLoader lacking = new OverridingClassLoader(getClass().getClassLoader()) {
            @Override
            protected boolean isEligibleForOverriding(String name) {
                return name.endsWith("WithOptionalPart");
            }

            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.equals(Absent.class.getName())) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
        assertThat(ListenerScanner.hasAnnotatedMethods(lacking.loadClass(WithOptionalPart.class.getName()))).isFalse();
        Class<?> listening = lacking.loadClass(ListeningWithOptionalPart.class.getName());
        assertThatThrownBy(() -> ListenerScanner.hasAnnotatedMethods(listening))
                .hasMessageContainingAll("can never be called", "Absent");
    }

    @Test
    void aListOfPrefixesIsRefusedAndANameThatMayBeMeantIsWarnedOf(CapturedOutput output) {
        for (String name : List.of("order-*", "orders,refunds", "order-*-paid", "orders ")) {
            properties.put("streams", name);
            start(new Orders()).stop();
            assertThat(output.getAll().contains("'" + name + "' as one name")).isEqualTo(!name.equals("order-*"));
        }
        properties.put("streams", "order-*,refund-*");
        assertThatThrownBy(() -> start(new Orders())).hasMessageContaining("'order-*,refund-*' as one name");
    }
}
