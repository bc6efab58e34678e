package io.synod.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.synod.Codec;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The manual's table of changes to fields, upcasters, and events that cannot be read back. */
@ExtendWith(OutputCaptureExtension.class)
class EventChangesTests {

    sealed interface Event {}

    record Redeemed(@Nullable String voucherCode) implements Event {}

    record Aliased(@JsonAlias("count") int seats, @Nullable String note) implements Event {}

    record Booked(String guest, int seats) implements Event {}

    record Required(@JsonProperty(required = true) int seats) implements Event {}

    record Line(String article) {}

    record Placed(List<Line> lines) implements Event {}

    record Tagged(Map<String, String> tags, String fullName) implements Event {}

    record Priced(BigDecimal amount, String currency) implements Event {}

    record Met(OffsetDateTime at) implements Event {}

    record Changed(Thread.State state) implements Event {}

    sealed interface Method {}

    record Card(String number) implements Method {}

    record Paid(@Nullable Method method) implements Event {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    sealed interface Carrier {}

    record Post() implements Carrier {}

    record Sent(Carrier carrier) implements Event {}

    static final class WriteOnly implements Event {
        public final int sum;

        private WriteOnly(int one, int other) {
            sum = one + other;
        }
    }

    static final class WithoutSetter implements Event {
        private final List<String> names = new ArrayList<>();

        public List<String> getNames() {
            return names;
        }
    }

    record Offered(Set<Priced> prices) implements Event {}

    private final JsonMapper mapper = new JsonMapper();
    private Codec<Event> codec = JacksonCodec.events(mapper, Event.class);

    private Event read(String type, String fields) {
        return codec.decode(("{'type':'" + type + "'," + fields + "}").replace('\'', '"').getBytes(UTF_8));
    }

    private void assertRefused(String type, String fields, String... reasons) {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> read(type, fields)).isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll(reasons);
        }
    }

    @Test
    void addingAnObjectRemovingAFieldAnAliasAndAWiderNumberNeedNoWarning(CapturedOutput output) {
        assertThat(read("Aliased", "'seats':2")).isEqualTo(new Aliased(2, null));
        assertThat(read("Redeemed", "'voucherCode':'a','gone':1")).isEqualTo(new Redeemed("a"));
        assertThat(read("Aliased", "'count':0")).isEqualTo(new Aliased(0, null));
        assertThat(read("Aliased", "'count':2")).isEqualTo(new Aliased(2, null));
        assertThat(read("Priced", "'amount':1,'currency':'EUR'")).isEqualTo(new Priced(BigDecimal.ONE, "EUR"));
        assertThat(output).doesNotContain("EventChangesTests$");
    }

    @Test
    void anAddedPrimitiveIsZeroUnlessItIsRequiredOrStoredAsNull(CapturedOutput output) {
        assertThat(read("Booked", "'guest':'ann'")).isEqualTo(new Booked("ann", 0));
        assertThat(read("Booked", "'guest':'bob'")).isEqualTo(new Booked("bob", 0));
        assertThat(output).containsOnlyOnce("$Booked lacks the fields ['seats']");
        assertRefused("Required", "'other':null", "required");
        assertRefused("Booked", "'guest':'ann','seats':null", "null");
    }

    @Test
    void aRenamedPrimitiveNeverTurnsIntoZero() {
        assertThat(read("Booked", "'guest':'ann','count':0")).isEqualTo(new Booked("ann", 0));
        assertThat(read("Booked", "'guest':'ann','count':null")).isEqualTo(new Booked("ann", 0));
        assertThat(read("Booked", "'guest':'\\'\\\\'")).isEqualTo(new Booked("\"\\", 0));
        assertRefused("Booked", "'guest':'ann','count':2", "'count'", "'seats'");
        assertRefused("Booked", "'guest':'\\'\\\\','count':2", "'count'");
    }

    @Test
    void aRenamedFieldIsReportedOnceAtAnyDepthAndWithoutItsValue(CapturedOutput output) {
        codec = JacksonCodec.events(JsonMapper.builder()
                .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_NULL)).build(),
                Event.class);
        read("Redeemed", "'code':null");
        assertThat(read("Redeemed", "'code':'secret'")).isEqualTo(new Redeemed(null));
        read("Redeemed", "'code':'other'");
        read("Placed", "'lines':[{'article':'a'},{'sku':'b'}]");
        JacksonCodec.of(mapper, Line.class).decode("{\"item\":\"a\"}".getBytes(UTF_8));
        assertThat(output).containsOnlyOnce("['code'] are not read, and the fields ['voucherCode']")
                .contains("['sku']", "['item']").doesNotContain("secret");
    }

    @Test
    void anotherNamingStrategyIsRefusedAlsoAmongCountlessShapes() {
        for (int key = 0; key < 1_100; key++) {
            read("Tagged", "'tags':{'" + key + "':''},'fullName':'ann'");
        }
        assertRefused("Tagged", "'tags':{},'full_name':'ann'", "naming strategy");
        codec = JacksonCodec.events(
                JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build(), Event.class);
        assertRefused("Redeemed", "'voucherCode':'a'", "'voucherCode'", "'voucher_code'");
    }

    @Test
    void aValueThatDoesNotFitItsFieldIsRefused() {
        assertRefused("Placed", "'lines':'a'", "$Placed");
        assertRefused("Changed", "'state':'GONE'", "GONE");
    }

    @Test
    void aFractionIsNeverCutOffAlsoAfterWholeNumbersOfTheSameShape() {
        assertThat(read("Booked", "'guest':'ann','seats':2")).isEqualTo(new Booked("ann", 2));
        assertThat(read("Booked", "'guest':'ann','seats':2.0")).isEqualTo(new Booked("ann", 2));
        assertRefused("Booked", "'guest':'ann','seats':2.5", "'seats'", "int");
        assertThatThrownBy(() -> codec.decode("{\"seats\":2.5,\"type\":\"Booked\"}".getBytes(UTF_8)))
                .hasMessageContaining("'seats'");
    }

    @Test
    void anOffsetIsKeptUnlessTheMapperHasATimeZone() {
        Met met = new Met(OffsetDateTime.parse("2026-05-01T00:30+02:00"));
        byte[] json = codec.encode(met);
        assertThat(codec.decode(json)).isEqualTo(met);
        assertThat(JacksonCodec.events(JsonMapper.builder().defaultTimeZone(TimeZone.getTimeZone("UTC")).build(),
                Event.class).decode(json)).isEqualTo(new Met(OffsetDateTime.parse("2026-04-30T22:30Z")));
    }

    @Test
    void upcastersFollowARenamedTypeAndKeepEveryDigit() {
        codec = JacksonCodec.events(mapper, Event.class, Map.of(
                "Quoted", json -> json.put("type", "Priced").set("amount", json.remove("price")),
                "Priced", json -> json.has("currency") ? json : json.put("currency", "EUR")));
        BigDecimal amount = new BigDecimal("12345678901234567890.10");
        assertThat(read("Quoted", "'price':" + amount)).isEqualTo(new Priced(amount, "EUR"));
        assertThat(codec.decode(codec.encode(new Priced(amount, "CHF")))).isEqualTo(new Priced(amount, "CHF"));
    }

    @Test
    void aBadUpcasterIsNamed() {
        codec = JacksonCodec.events(mapper, Event.class, Map.of("A", json -> json.put("type", "B"),
                "B", json -> json.put("type", "A"), "C", json -> json.set("x", json.required("y")),
                "Priced", json -> json.put("currency", "EUR")));
        assertRefused("A", "'x':1", "in a circle");
        assertRefused("C", "'x':1", "the upcaster of 'C' has failed");
        assertThatThrownBy(() -> codec.encode(new Priced(BigDecimal.ONE, "CHF")))
                .hasMessageContaining("the upcaster of 'Priced' would change it");
    }

    @Test
    void anEventThatLosesTheTypeOfAFieldIsNotWrittenAlsoByAProgramThatNeverReads() {
        codec.encode(new Paid(null));
        codec.encode(new Sent(new Post()));
        assertThatThrownBy(() -> codec.encode(new Paid(new Card("1")))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("not written", "$Method", "@JsonTypeInfo");
        assertThatThrownBy(() -> JacksonCodec.of(mapper, Paid.class).encode(new Paid(new Card("1"))))
                .hasMessageContainingAll("not written", "$Method");
    }

    @Test
    void aClassWithoutAConstructorToReadItIsNotWritten() {
        assertThatThrownBy(() -> codec.encode(new WriteOnly(1, 2))).hasMessageContainingAll("not written", "WriteOnly");
    }

    @Test
    void aListThatIsNotReadBackIsRefusedOnceItHasAnElement() {
        WithoutSetter event = new WithoutSetter();
        codec.encode(event);
        event.getNames().add("ann");
        assertThatThrownBy(() -> codec.encode(event)).hasMessageContainingAll("not written", "'names'", "setter");
    }

    @Test
    void aSetThatComesBackInAnotherOrderIsWritten(CapturedOutput output) {
        List<Priced> prices = List.of(new Priced(new BigDecimal("4.50"), "EUR"), new Priced(BigDecimal.ZERO, "EUR"));
        codec.encode(new Offered(new LinkedHashSet<>(prices)));
        codec.encode(new Offered(new LinkedHashSet<>(prices.reversed())));
        assertThat(output).doesNotContain("misread");
    }
}
