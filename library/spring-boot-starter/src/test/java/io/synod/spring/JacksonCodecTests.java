package io.synod.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.synod.Codec;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class JacksonCodecTests {

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    @JsonSubTypes({@JsonSubTypes.Type(Paid.class), @JsonSubTypes.Type(Shipped.class)})
    sealed interface Step {}

    record Paid(long totalCents) implements Step {}

    record Shipped(Instant at) implements Step {}

    private final JsonMapper mapper =
            JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build();
    private final Codec<Step> codec = JacksonCodec.of(mapper, Step.class);

    @Test
    void aValueIsWrittenByTheApplicationsMapperAndComesBackAsItsSubtype() {
        assertThat(new String(codec.encode(new Paid(5)), UTF_8)).isEqualTo("{\"type\":\"Paid\",\"total_cents\":5}");
        Step shipped = new Shipped(Instant.parse("2026-01-02T03:04:05Z"));
        assertThat(codec.decode(codec.encode(shipped))).isEqualTo(shipped);
    }

    @Test
    void theElementsOfAGenericTypeKeepTheirSubtypes() {
        Codec<List<Step>> lists = JacksonCodec.of(mapper, new TypeReference<>() {});
        List<Step> steps = List.of(new Paid(5), new Shipped(Instant.EPOCH));
        assertThat(lists.decode(lists.encode(steps))).isEqualTo(steps);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "plain text", "{\"type\":\"Lost\"}", "{\"type\":\"Paid\",\"total_cents\":5} 7"})
    void whatIsNoValueOfTheTypeIsRefusedWithItsName(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> codec.decode(text.getBytes(UTF_8)))
                .withMessageContaining("JacksonCodecTests$Step");
    }
}
