package io.synod.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.synod.Codec;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** A JSON codec gives back what it was given, or throws. */
class ExactJsonTests {

    private static final JsonMapper MAPPER = new JsonMapper();
    private static final AtomicInteger COUNTER = new AtomicInteger();

    static class Entry {
        public long cents = 7;
    }

    static final class Debit extends Entry {}

    record Booked(List<Entry> entries) {}

    static final class Numbered {
        private final int id = COUNTER.incrementAndGet();

        public int getId() {
            return id;
        }
    }

    /** Its JSON differs each time, as that of an encrypted field does. */
    record Salted(String text, @JsonIgnore Optional<String> cache) {
        public int getSalt() {
            return COUNTER.incrementAndGet();
        }
    }

    record Mixed(Map<String, Object> details, Set<String> tags, byte[] bytes, BigDecimal amount, Duration delay) {}

    private static <T> T read(JsonMapper mapper, Class<T> type, String json) {
        return JacksonCodec.of(mapper, type).decode(json.getBytes(UTF_8));
    }

    private static <T> T readBack(JsonMapper mapper, Class<T> type, T value) {
        Codec<T> codec = JacksonCodec.of(mapper, type);
        return codec.decode(codec.encode(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            long                                   | 19.99                      | 19.0
            long                                   | 9007199254740993.0         | 9007199254740993
            java.lang.Integer                      | 1e-1                       | 1e3
            short                                  | 0.5                        | -0.0
            byte                                   | 200                        | -128
            java.math.BigInteger                   | 1.5                        | 12345678901234567890123.0
            java.util.concurrent.atomic.AtomicLong | 1.5                        | 1
            double                                 | 9007199254740993           | 1152921504606846976
            double                                 | "9007199254740993"         | "0.1"
            java.lang.Double                       | 0.12345678901234567890     | 0.10000000000000001
            double                                 | 1e400                      | 5e-324
            double                                 | 1e-99999999999             | 1152921504606847000
            float                                  | 16777217                   | 19.99
            long[]                                 | [1,2.5]                    | [1,2.0]
            double[]                               | [9007199254740993]         | [0.1,1]
            java.lang.Number                       | 12345678901234567890.10    | 12345678901234567890
            java.util.Map                          | {"a":[1234567890123456.78]} | {"a":[9007199254740993,0.1]}
            tools.jackson.databind.JsonNode        | {"a":[1234567890123456.78]} | {"a":[9007199254740993,0.1]}
            """)
    void aNumberIsReadOnlyIntoATypeThatHoldsIt(Class<?> type, String lossy, String fitting) {
        assertThatIllegalArgumentException().isThrownBy(() -> read(MAPPER, type, lossy))
                .withMessageContaining("would change");
        assertThat(read(MAPPER, type, fitting)).usingRecursiveComparison()
                .withEqualsForType((one, other) -> one.get() == other.get(), AtomicLong.class)
                .isEqualTo(MAPPER.readValue(fitting, type));
    }

    @Test
    void everyDoubleAndFloatComesBack() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 1_000; i++) {
            Double wide = Double.longBitsToDouble(random.nextLong());
            Float narrow = Float.intBitsToFloat(random.nextInt());
            assertThat(readBack(MAPPER, Double.class, wide)).isEqualTo(wide);
            assertThat(readBack(MAPPER, Float.class, narrow)).isEqualTo(narrow);
        }
    }

    @Test
    void anApplicationMayChooseHowNumbersAreRead() {
        JsonMapper own = JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .addModule(new SimpleModule().addDeserializer(Long.class, new ValueDeserializer<Long>() {
                    @Override
                    public Long deserialize(JsonParser parser, DeserializationContext context) {
                        return parser.getDecimalValue().movePointRight(2).longValueExact();
                    }
                })).build();
        assertThat(read(own, Long.class, "19.99")).isEqualTo(1_999);
        assertThat(read(own, Object.class, "1234567890123456.78")).isEqualTo(new BigDecimal("1234567890123456.78"));
    }

    @Test
    void aSubclassThatWouldComeBackAsItsBaseIsNotWritten() {
        assertThat(readBack(MAPPER, Booked.class, new Booked(List.of(new Entry()))).entries()).hasSize(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> readBack(MAPPER, Booked.class, new Booked(List.of(new Entry(), new Debit()))))
                .withMessageContainingAll("'entries'", "$Debit", "@JsonTypeInfo");
    }

    @Test
    void aFieldThatWouldComeBackWithAnotherValueIsNotWritten() {
        assertThatIllegalArgumentException().isThrownBy(() -> readBack(MAPPER, Numbered.class, new Numbered()))
                .withMessageContainingAll("'id'", "setter");
        assertThat(readBack(MAPPER, Salted.class, new Salted("a", Optional.of("b"))).text()).isEqualTo("a");
    }

    record Tagged(Set<String> tags) {
        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public String getLabel() {
            return String.join(",", tags);
        }
    }

    @Test
    void aReadOnlyGetterIsStoredAlthoughItWouldBeDerivedOtherwise() {
        Tagged tagged = new Tagged(new LinkedHashSet<>(List.of("z", "a", "m")));

        assertThat(readBack(MAPPER, Tagged.class, tagged)).isEqualTo(tagged);
        assertThat(JacksonCodec.of(MAPPER, Tagged.class).encode(tagged)).asString(UTF_8).contains("z,a,m");
    }

    @Test
    void untypedValuesNeedOnlyKeepTheirContents() {
        Mixed mixed = new Mixed(Map.of("long", 5L, "amount", new BigDecimal("4.50"), "at", Instant.EPOCH, "entries",
                List.of(new Entry())), new LinkedHashSet<>(List.of("z", "a", "m")), new byte[] {-1},
                new BigDecimal("12345678901234567890.10"), Duration.ofNanos(1));
        assertThat(readBack(MAPPER, Mixed.class, mixed)).usingRecursiveComparison().ignoringFields("details")
                .ignoringCollectionOrder().isEqualTo(mixed);
    }

    @Test
    void aTimeKeepsItsOffsetAndIsNotWrittenWithoutItsRegion() {
        OffsetDateTime offset = OffsetDateTime.parse("2026-05-01T00:30+02:00");
        assertThat(readBack(MAPPER, OffsetDateTime.class, offset).toString()).isEqualTo(offset.toString());
        ZonedDateTime paris = ZonedDateTime.parse("2026-05-01T00:30+02:00[Europe/Paris]");
        assertThatIllegalArgumentException().isThrownBy(() -> readBack(MAPPER, ZonedDateTime.class, paris))
                .withMessageContaining("WRITE_DATES_WITH_ZONE_ID");
        assertThat(readBack(JsonMapper.builder().enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID).build(),
                ZonedDateTime.class, paris).getZone()).isEqualTo(paris.getZone());
        assertThat(readBack(JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("UTC")).build(),
                ZonedDateTime.class, paris).toInstant()).isEqualTo(paris.toInstant());
        ZonedDateTime utc = ZonedDateTime.parse("2026-05-01T00:30Z[Etc/UTC]");
        assertThat(readBack(MAPPER, ZonedDateTime.class, utc).toOffsetDateTime()).isEqualTo(utc.toOffsetDateTime());
    }

    @Test
    void halfOfASurrogatePairNeverBecomesOtherText() {
        for (String text : List.of("a\ud83d", "\ud83da", "\ude00", "\ud83d\ude00")) {
            assertThat(readBack(MAPPER, String.class, text)).isEqualTo(text);
        }
    }
}
