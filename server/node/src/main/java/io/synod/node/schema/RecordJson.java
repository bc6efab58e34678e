package io.synod.node.schema;

import io.synod.protocol.Ballot;
import io.synod.protocol.LogId;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import io.synod.response.OmitsNull;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.io.SerializedString;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes the responses of a node as JSON. It uses only Jackson's streaming classes. Jackson's mapper fails unless
 * {@code jackson-annotations} is as new as the mapper, and in an embedded member the application chooses that version.
 *
 * <p>A response consists of records, maps, collections, texts, enums, booleans and numbers. A record has a member for
 * each component, and for each further method {@code isName()}. {@link OmitsNull} on a record or a component leaves
 * out what is null. Ids of 64 bits are written as text, as logs and the command line write them too: anyone who reads
 * JSON into numbers of 53 bits, as JavaScript does, would take one id for another. Thread-safe.
 */
public final class RecordJson {

    private record Member(SerializedString name, Method getter, boolean omitsNull) {

        @Nullable
        Object in(Record record) {
            try {
                return getter.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(getter + " has failed", e);
            }
        }
    }

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final ClassValue<List<Member>> MEMBERS = new ClassValue<>() {
        @Override
        protected List<Member> computeValue(Class<?> type) {
            return membersOf(type);
        }
    };

    private RecordJson() {}

    /** Returns the JSON of a response, in UTF-8. */
    public static byte[] bytes(Object response) {
        return bytes(response, false);
    }

    /** Returns the JSON of a node's view, in UTF-8. A view leaves out every member that is null. */
    public static byte[] bytesOfView(Object view) {
        return bytes(view, true);
    }

    private static byte[] bytes(Object response, boolean omitsNull) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        writeAndClose(response, FACTORY.createGenerator(ObjectWriteContext.empty(), bytes), omitsNull);
        return bytes.toByteArray();
    }

    /** Returns the JSON of a response as text. */
    public static String text(Object response) {
        StringWriter text = new StringWriter();
        writeAndClose(response, FACTORY.createGenerator(ObjectWriteContext.empty(), text), false);
        return text.toString();
    }

    /** Writes the JSON of a response in parts, and closes the stream. */
    public static void writeTo(Object response, OutputStream stream) throws IOException {
        try {
            writeAndClose(response, FACTORY.createGenerator(ObjectWriteContext.empty(), stream), false);
        } catch (JacksonException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
        }
    }

    /** Returns a parser of the tokens of a request's body. */
    public static JsonParser parserOf(byte[] json) {
        return FACTORY.createParser(ObjectReadContext.empty(), json);
    }

    /** After a failure the generator stays open, because closing it would complete the JSON that was begun. */
    private static void writeAndClose(Object response, JsonGenerator out, boolean omitsNull) {
        write(response, out, omitsNull);
        out.close();
    }

    private static void write(@Nullable Object value, JsonGenerator out, boolean omitsNull) {
        switch (value) {
            case null -> out.writeNull();
            case String text -> out.writeString(text);
            case Long number -> out.writeNumber(number.longValue());
            case Integer number -> out.writeNumber(number.intValue());
            case Double number -> out.writeNumber(number.doubleValue());
            case Boolean flag -> out.writeBoolean(flag);
            case LogId id -> out.writeString(id.toString());
            case StorageId id -> out.writeString(id.toString());
            case SessionId id -> out.writeString(id.toString());
            case Ballot ballot -> out.writeStartObject().writeNumberProperty("round", ballot.round())
                    .writeNumberProperty("proposerId", ballot.proposerId())
                    .writeStringProperty("incarnation", Long.toHexString(ballot.incarnation())).writeEndObject();
            case Record record -> writeRecord(record, out, omitsNull);
            case Enum<?> constant -> out.writeString(constant.toString());
            case Map<?, ?> map -> writeMap(map, out, omitsNull);
            case Collection<?> elements -> {
                out.writeStartArray();
                elements.forEach(element -> write(element, out, omitsNull));
                out.writeEndArray();
            }
            default -> throw new IllegalArgumentException(
                    "a response cannot hold a " + value.getClass().getName() + ": make it a record or a text");
        }
    }

    private static void writeRecord(Record record, JsonGenerator out, boolean omitsNull) {
        out.writeStartObject();
        for (Member member : MEMBERS.get(record.getClass())) {
            Object value = member.in(record);
            if (value != null || !(omitsNull || member.omitsNull())) {
                write(value, out.writeName(member.name()), omitsNull);
            }
        }
        out.writeEndObject();
    }

    private static void writeMap(Map<?, ?> map, JsonGenerator out, boolean omitsNull) {
        out.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (entry.getValue() != null || !omitsNull) {
                write(entry.getValue(), out.writeName(String.valueOf(entry.getKey())), omitsNull);
            }
        }
        out.writeEndObject();
    }

    private static List<Member> membersOf(Class<?> type) {
        List<Member> members = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            members.add(member(component.getName(), component.getAccessor()));
        }
        List<Method> accessors = members.stream().map(Member::getter).toList();
        Arrays.stream(type.getMethods()).filter(method -> isFlag(method) && !accessors.contains(method))
                .sorted(Comparator.comparing(Method::getName))
                .forEach(flag -> members.add(member(
                        Character.toLowerCase(flag.getName().charAt(2)) + flag.getName().substring(3), flag)));
        return List.copyOf(members);
    }

    private static boolean isFlag(Method method) {
        return method.getName().matches("is[A-Z].*") && method.getParameterCount() == 0
                && method.getReturnType() == boolean.class && !Modifier.isStatic(method.getModifiers());
    }

    private static Member member(String name, Method getter) {
        getter.setAccessible(true);
        return new Member(new SerializedString(name), getter, getter.isAnnotationPresent(OmitsNull.class)
                || getter.getDeclaringClass().isAnnotationPresent(OmitsNull.class));
    }
}
