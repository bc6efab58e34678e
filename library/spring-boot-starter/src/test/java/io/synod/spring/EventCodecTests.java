package io.synod.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.synod.Codec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

class EventCodecTests {

    sealed interface Step {}

    sealed interface Money extends Step {}

    record Paid(long totalCents) implements Money {}

    @JsonTypeName("given-back")
    record Refunded() implements Money {}

    record Undone(Step step) implements Step {}

    record Typed(String type) implements Step {}

    @JsonSubTypes(@JsonSubTypes.Type(value = Sent.class, names = {"Sent", "Dispatched", "Shipped"}))
    interface Open {}

    record Sent() implements Open {}

    record Lost() implements Open {}

    @JsonTypeName("Shipped")
    record Twin() implements Open {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, defaultImpl = Other.class)
    sealed interface Marked {}

    record Known(int number) implements Marked {}

    record Other() implements Marked {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    record ByClass() {}

    private final JsonMapper mapper = JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    private final Codec<Step> steps = JacksonCodec.events(mapper, Step.class);

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private static <T> void assertStored(Codec<T> codec, T event, String text) {
        assertThat(codec.encode(event)).asString(UTF_8).isEqualTo(text.replace('\'', '"'));
        assertThat(codec.decode(json(text))).isEqualTo(event);
    }

    @Test
    void aSealedFamilyNeedsNoAnnotationAndLeavesTheMapperAsItWas() {
        assertStored(steps, new Paid(5), "{'type':'Paid','total_cents':5}");
        assertStored(steps, new Undone(new Refunded()), "{'type':'Undone','step':{'type':'given-back'}}");
        assertThat(steps.decode(json("{'step':{'total_cents':5,'type':'Paid'},'type':'Undone'}")))
                .isEqualTo(new Undone(new Paid(5)));
        assertThat(mapper.writeValueAsString(new Paid(5))).doesNotContain("type");
    }

    @Test
    void aRenamedTypeIsReadUnderItsFormerNamesAlsoWithoutItsFamily() {
        Codec<Open> codec = JacksonCodec.events(mapper, Open.class, Lost.class);
        assertStored(codec, new Sent(), "{'type':'Sent'}");
        assertStored(codec, new Lost(), "{'type':'Lost'}");
        assertThat(codec.decode(json("{'type':'Shipped'}"))).isEqualTo(new Sent());
        assertThat(JacksonCodec.events(mapper, Sent.class).decode(json("{'type':'Shipped'}"))).isEqualTo(new Sent());
    }

    @Test
    void typesNeedNoCommonBase() {
        assertStored(JacksonCodec.events(mapper, Object.class, Money.class, Lost.class), new Lost(), "{'type':'Lost'}");
    }

    @Test
    void anAnnotatedFamilyKeepsItsBytesAndItsDefault() {
        Codec<Marked> codec = JacksonCodec.events(mapper, Marked.class);
        assertStored(codec, new Known(1), mapper.writeValueAsString(new Known(1)));
        assertThat(codec.decode(json("{'@type':'Newer'}"))).isEqualTo(new Other());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'type':'Lost'}                                 | 'Lost'; it must be one of [Paid, Typed, Undone, given-
            {'type':'io.synod.spring.EventCodecTests$Paid'} | it must be one of
            {'type':'a\\nb'}                                | 'a?b'
            {'total_cents':5}                               | 'type' is missing
            {'type':7}                                      | no string
            {'type':'Paid','type':'Undone'}                 | twice
            ['Paid',{}]                                     | no object
            {'type':'Paid'                                  | end-of-input
            {'type':'Paid','total_cents':'x'}               | $Paid
            """)
    void aBadValueIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> steps.decode(json(text))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void whatNobodyCouldReadIsNotWritten() {
        assertThatThrownBy(() -> steps.encode(new Typed("card"))).hasMessageContaining("'type'");
        assertThatThrownBy(() -> JacksonCodec.events(mapper, Open.class).encode(new Lost()))
                .hasMessageContaining("$Lost is no declared event");
    }

    @Test
    void aBadFamilyIsRefusedAtOnce() {
        assertThatThrownBy(() -> JacksonCodec.events(mapper, Open.class, Twin.class))
                .hasMessageContainingAll("$Sent", "$Twin", "both named 'Shipped'");
        assertThatThrownBy(() -> JacksonCodec.events(mapper, Runnable.class)).hasMessageContaining("no known subtypes");
        assertThatThrownBy(() -> JacksonCodec.events(mapper, Step.class, Lost.class))
                .hasMessageContaining("no subtype");
        assertThatThrownBy(() -> JacksonCodec.events(mapper, ByClass.class)).hasMessageContaining("with CLASS");
    }
}
