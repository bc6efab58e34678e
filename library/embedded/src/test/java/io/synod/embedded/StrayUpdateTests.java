package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Synod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StrayUpdateTests {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpdateThatWritesPastItsStreamIsWarnedOfOnce(boolean isAggregate) {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger("io.synod.StrayUpdateWarning");
        logger.setFilter(line -> !warnings.add(line.getMessage()));
        try (Synod synod = EmbeddedSynod.inMemory()) {
            Log<String> log = synod.log(Codec.TEXT);
            Consumer<Append<String>> update =
                    isAggregate ? append -> log.aggregate("", String::concat).update("seat", _ -> append)
                            : append -> log.stream("seat", "row").update(_ -> append);
            update.accept(Append.empty());
            update.accept(Append.of("a").to("guest").and("b"));
            update.accept(Append.of("c").to("guest", "seat"));
            assertThat(warnings).isEmpty();

            update.accept(Append.of("d").to("guest"));
            update.accept(Append.of("e").to("guest"));

            assertThat(warnings).singleElement().asString().contains("seat", "Append.to");
            assertThat(log.stream("guest").read().values()).containsExactly("a", "c", "d", "e");
        } finally {
            logger.setFilter(null);
        }
    }
}
