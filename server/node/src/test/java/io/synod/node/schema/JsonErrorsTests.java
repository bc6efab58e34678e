package io.synod.node.schema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;

class JsonErrorsTests {

    @Test
    void aRefusalNamesItsCauseAndPlaceButNothingOfJackson() {
        assertThat(causeOf("{\"a\":[1")).isEqualTo("it is cut off");
        assertThat(causeOf("[".repeat(2_000))).isEqualTo("it is nested too deeply, or a name or value is too long");
        assertThat(causeOf("{\n  // a comment\n}"))
                .isEqualTo("it has a syntax error or invalid UTF-8 near line 2, column 3");
        assertThat(causeOf("{\"caf\u00e9\":1}")).startsWith("it has a syntax error or invalid UTF-8 near line 1");
    }

    private static String causeOf(String latin1) {
        return JsonErrors.causeOf(catchThrowableOfType(JacksonException.class, () -> {
            try (JsonParser parser = RecordJson.parserOf(latin1.getBytes(ISO_8859_1))) {
                parser.nextToken();
                parser.skipChildren();
            }
        }));
    }
}
