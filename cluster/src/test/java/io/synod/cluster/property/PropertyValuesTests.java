package io.synod.cluster.property;

import static io.synod.cluster.property.PaxosProperties.ACCEPTORS;
import static io.synod.cluster.property.PaxosProperties.CLIENT_WINDOW;
import static io.synod.cluster.property.PaxosProperties.LEARNERS;
import static io.synod.cluster.property.PaxosProperties.TRIM_EVERY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PropertyValuesTests {

    @Test
    void everyDefaultIsAllowed() {
        PropertyValues nothing = PropertyValues.of(Map.of());

        assertThat(PaxosProperties.all()).filteredOn(property -> property.byDefault() != null).isNotEmpty()
                .allSatisfy(property -> assertThat(nothing.get(property)).isNotNull());
    }

    @Test
    void namesHaveAnySpellingAndListsOneLineOrIndexes() {
        PropertyValues values = PropertyValues.of(Map.of("paxos.learner.trimEvery", "1000000.0",
                "paxos.cluster.acceptors", "a:1 , b:2", "paxos.cluster.learners[0]", "c:3", "paxos.client.window",
                " "));

        assertThat(values.get(TRIM_EVERY)).isEqualTo(1_000_000);
        assertThat(values.get(ACCEPTORS)).containsExactly("a:1", "b:2");
        assertThat(values.get(LEARNERS)).containsExactly("c:3");
        assertThat(values.find(CLIENT_WINDOW)).isNull();
        assertThat(values.get(CLIENT_WINDOW)).isEqualTo(8_192);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            paxos.client.window          | 1.5                    | must be a whole number
            paxos.client.window          | 4294967297             | must be between 1 and 16384
            paxos.learner.trim-every     | 1e30                   | must be a whole number
            paxos.learner.memory-bytes   | 9999999999TB           | must be a size, such as 1MB or 65536B
            paxos.learner.memory-bytes   | 1.5GB                  | must be a size, such as 1MB or 65536B
            paxos.learner.retention.age  | 9999999999999999999d   | must be a time, such as 50ms or 3s
            paxos.learner.retention.age  | 999999999999999999d    | must be a time, such as 50ms or 3s
            paxos.client.idle-after      | -1s                    | must be a time such as 5s, or 0 for never
            paxos.learner.catch-up       | perhaps                | must be true or false
            """)
    void aWrongValueIsRefusedWithWhatIsAllowed(String name, String text, String wanted) {
        Property<?> property =
                PaxosProperties.all().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();

        assertThatThrownBy(() -> PropertyValues.of(Map.of(name, text)).get(property))
                .isInstanceOf(ConfigurationException.class).hasMessage(name + " is '" + text + "'; " + wanted);
    }
}
