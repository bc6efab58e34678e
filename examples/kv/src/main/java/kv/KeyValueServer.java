package kv;

import io.synod.Replicated;
import io.synod.Synod;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** One copy of the store. Start as many as you like; each answers everything. */
@SpringBootApplication(proxyBeanMethods = false)
public class KeyValueServer {

    public static void main(String[] arguments) {
        SpringApplication.run(KeyValueServer.class, arguments);
    }

    @Bean
    Watchers watchers() {
        return new Watchers();
    }

    @Bean
    Replicated<Store> store(Synod synod, Watchers watchers) {
        Replicated<Store> store = synod.replicate("kv", Store.class, new StoreInMemory());
        store.listen(Store.Change.class, watchers::changed);
        return store;
    }
}
