package io.synod.node.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.synod.acceptor.view.AcceptorView;
import io.synod.client.view.ClientView;
import io.synod.learner.output.TrimOutcome;
import io.synod.learner.view.LearnerView;
import io.synod.node.api.JsonSchemas;
import io.synod.node.api.NodeApi;
import io.synod.proposer.ProposerView;
import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.response.Conflict;
import io.synod.response.Health;
import io.synod.response.JsonDoc;
import io.synod.response.NodeDescriptor;
import io.synod.response.OmitsNull;
import io.synod.response.Problem;
import io.synod.response.RejoinStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Answers have the bytes that Jackson's mapper gives them. Earlier releases used that mapper. */
class RecordJsonTests {

    private interface BallotWithIncarnationAsText {

        @SuppressWarnings("UnusedMethod") // read by Jackson, by its name
        @JsonSerialize(using = Hexadecimal.class)
        long incarnation();
    }

    private static final class Hexadecimal extends StdSerializer<Long> {

        Hexadecimal() {
            super(Long.class);
        }

        @Override
        public void serialize(Long value, JsonGenerator out, SerializationContext context) {
            out.writeString(Long.toHexString(value));
        }
    }

    /** Tells the mapper what {@link OmitsNull} means. */
    private static final class NullsOmitted extends JacksonAnnotationIntrospector {

        private static final long serialVersionUID = 1L;

        @Override
        public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated annotated) {
            return annotated.hasAnnotation(OmitsNull.class)
                    ? JsonInclude.Value.empty().withValueInclusion(Include.NON_NULL) : JsonInclude.Value.empty();
        }
    }

    private static final int SAMPLES = 20;
    private static final JsonMapper ANSWERS = JsonMapper.builder().annotationIntrospector(new NullsOmitted()).build();
    private static final JsonMapper VIEWS = JsonMapper.builder()
            .changeDefaultPropertyInclusion(
                    inclusion -> inclusion.withValueInclusion(Include.NON_NULL).withContentInclusion(Include.NON_NULL))
            .addModule(new SimpleModule("ids")
                    .addSerializer(LogId.class, ToStringSerializer.instance)
                    .addSerializer(StorageId.class, ToStringSerializer.instance)
                    .addSerializer(SessionId.class, ToStringSerializer.instance))
            .addMixIn(Ballot.class, BallotWithIncarnationAsText.class)
            .build();

    private final SplittableRandom random = new SplittableRandom(1);

    /** Finds the records that {@code openapi.json} describes. No code writes shapes and problems from them. */
    static Stream<Class<?>> answers() {
        List<Class<?>> described = Stream.of("io.synod.response", "io.synod.node")
                .flatMap(name -> ReflectionSupport.streamAllClassesInPackage(name, Class::isRecord, _ -> true))
                .filter(type -> type.isAnnotationPresent(JsonDoc.class) && type.getNestHost() != JsonSchemas.class
                        && !List.of(Problem.class, Conflict.class, NodeDescriptor.class).contains(type))
                .toList();
        assertThat(described).contains(RejoinStatus.class, Health.class, NodeApi.Ticket.class);
        return Stream.concat(described.stream(), Stream.of(TrimOutcome.NotExcluded.class));
    }

    @ParameterizedTest
    @MethodSource("answers")
    void anAnswerIsWrittenAsTheMapperWritesIt(Class<?> type) throws ReflectiveOperationException {
        for (int i = 0; i < SAMPLES; i++) {
            Object answer = make(type);
            assertThat(text(RecordJson.bytes(answer))).isEqualTo(text(ANSWERS.writeValueAsBytes(answer)));
            assertThat(RecordJson.text(answer)).isEqualTo(ANSWERS.writeValueAsString(answer));
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {NodeDescriptor.class, AcceptorView.class, ProposerView.class, LearnerView.class,
            ClientView.class})
    void aViewIsWrittenAsTheMapperWritesIt(Class<?> type) throws ReflectiveOperationException {
        for (int i = 0; i < SAMPLES; i++) {
            Object view = make(type);
            assertThat(text(RecordJson.bytesOfView(view))).isEqualTo(text(VIEWS.writeValueAsBytes(view)));
        }
    }

    @Test
    void aValueOfAnotherKindIsRefused() {
        assertThatThrownBy(() -> RecordJson.bytes(List.of(Instant.EPOCH))).hasMessageContaining("java.time.Instant");
    }

    @Test
    void aBrokenConnectionIsReportedAsItself() {
        IOException broken = new IOException("Broken pipe");
        assertThatThrownBy(() -> RecordJson.writeTo(List.of(1), new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw broken;
            }
        })).isSameAs(broken);
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    private Object make(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == Map.class ? Collections.singletonMap("key", make(arguments[1]))
                    : List.of(make(arguments[0]), make(arguments[0]));
        }
        if (!(type instanceof Class<?> plain) || plain == String.class || plain == Object.class) {
            return "a \"text\"/\n\u00fc\ud83d\ude00";
        }
        if (plain.isEnum()) {
            return plain.getEnumConstants()[random.nextInt(plain.getEnumConstants().length)];
        }
        return switch (plain.getSimpleName()) {
            case "int", "Integer" -> (Object) 2;
            case "long", "Long" -> (Object) random.nextLong(1, 1 << 30);
            case "double", "Double" -> (Object) random.nextDouble(1e9);
            case "boolean", "Boolean" -> (Object) random.nextBoolean();
            default -> makeRecord(plain);
        };
    }

    private Object makeRecord(Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            boolean isNull = components[i].getAnnotatedType().isAnnotationPresent(Nullable.class)
                    && random.nextBoolean();
            values[i] = isNull ? null : make(components[i].getGenericType());
        }
        Constructor<?> constructor = type.getDeclaredConstructor(
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
        return constructor.newInstance(values);
    }
}
