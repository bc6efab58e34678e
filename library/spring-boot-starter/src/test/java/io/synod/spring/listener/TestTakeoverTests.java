package io.synod.spring.listener;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Position;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Tag("slow")
@SuppressWarnings("unused") // The container calls the methods.
class TestTakeoverTests extends Applications {

    private final DataSource source =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate jdbc = new JdbcTemplate(source);

    static class OfTest {
        @Bean
        Object synodTestCluster() {
            return new Object();
        }
    }

    class Keeping {
        @SynodListener(consumer = "c")
        void on(String value) {
            jdbc.update("INSERT INTO seen VALUES (?)", value);
        }

        @SynodErasure
        void erase(String stream, Position before) {}
    }

    final class Clearing extends Keeping {
        @SynodReset
        void clear() {
            jdbc.update("DELETE FROM seen");
        }
    }

    private String table() {
        return String.join("", jdbc.queryForList("SELECT text FROM seen ORDER BY text", String.class));
    }

    @ParameterizedTest
    @CsvSource({"true, 2b, ac", "false, 12ab, 12abc"})
    void twoContextsTakeTurnsAtOneDatabase(boolean clears, String ofSecond, String ofResumed) {
        jdbc.batchUpdate("CREATE TABLE seen (text VARCHAR(20))", "INSERT INTO seen VALUES ('1')");
        Object[] beans =
                {OfTest.class, new DataSourceTransactionManager(source), clears ? new Clearing() : new Keeping()};
        SynodListeners first = start(beans);
        reach(first, append("a"));
        first.stop();
        first.start();
        first.stop();
        assertThat(table()).isEqualTo("1a");

        try (Synod other = EmbeddedSynod.inMemory()) {
            SynodListeners second = startAt(other, beans);
            jdbc.update("INSERT INTO seen VALUES ('2')");
            reach(second, other.log(Codec.TEXT).append(Append.of("b").to("s")).join());
            second.stop();
        }
        assertThat(table()).isEqualTo(ofSecond);

        first.start("c");
        reach(first, append("c"));
        assertThat(table()).isEqualTo(ofResumed);
    }
}
