package sample;

import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.nio.file.Path;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Has its member as a bean, which Spring closes. */
@SpringBootApplication(proxyBeanMethods = false)
public class Main {

    interface Total {
        @Command
        void add(long amount);

        @Query
        long get();
    }

    static class InMemoryTotal implements Total {
        private long total;

        @Override
        public void add(long amount) {
            total += amount;
        }

        @Override
        public long get() {
            return total;
        }
    }

    @Bean
    Synod synod(ApplicationArguments arguments) {
        String[] args = arguments.getSourceArgs();
        return EmbeddedSynod.member(0, args[1]).directory(Path.of(args[0])).start();
    }

    public static void main(String[] args) throws IOException {
        try (ConfigurableApplicationContext context = SpringApplication.run(Main.class, args);
                Replicated<Total> total =
                        context.getBean(Synod.class).replicate("total", Total.class, new InMemoryTotal())) {
            total.call().add(500);
            System.out.println("total " + total.read().get());
            System.in.readAllBytes();
        }
    }
}
