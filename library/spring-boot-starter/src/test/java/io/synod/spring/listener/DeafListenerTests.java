package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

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

        @EventListener
        void onStarted(ContextRefreshedEvent event) {
            var _ = event.getApplicationContext().getBean("hidden");
        }
    }

    @Test
    void aLazyBeanListensIfItsClassIsDeclaredAndIsOtherwiseWarnedOf(CapturedOutput output) {
        reach(start(LazyBeans.class), append("a"));

        assertThat(output.getAll().lines().filter(line -> line.contains("never called"))).singleElement().asString()
                .contains("Orders", "'hidden'", "@Lazy(false)");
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
