package io.synod.node.http;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of a call.
 *
 * @param schema keywords of JSON Schema that say which values are allowed
 * @param example null for none
 */
public record Parameter(String name, In in, boolean isRequired, String meaning, SortedMap<String, Object> schema,
        @Nullable Object example) {

    /** The part of a request that has the parameter. */
    public enum In {
        PATH, QUERY, HEADER,
        /** The parameter is a member of the JSON object in the body. The query may have it instead. */
        BODY
    }

    public static Parameter text(In in, String name, String meaning) {
        return new Parameter(name, in, in == In.PATH, meaning, new TreeMap<>(Map.of("type", "string")), null);
    }

    /** Makes a parameter that is a whole number of 32 bits. */
    public static Parameter integer(In in, String name, String meaning) {
        return text(in, name, meaning).with("type", "integer");
    }

    /** Makes a parameter that is a whole number of 64 bits, such as an instance. */
    public static Parameter number(In in, String name, String meaning) {
        return integer(in, name, meaning).with("format", "int64");
    }

    public static Parameter flag(In in, String name, String meaning) {
        return text(in, name, meaning).with("type", "boolean");
    }

    /** Makes a parameter that the query may have several times. */
    public static Parameter texts(String name, String meaning) {
        return text(In.QUERY, name, meaning).with("type", "array").with("items", Map.of("type", "string"));
    }

    /** Returns a copy with a keyword of JSON Schema, such as {@code minimum}. */
    public Parameter with(String keyword, Object value) {
        SortedMap<String, Object> more = new TreeMap<>(schema);
        more.put(keyword, value);
        return new Parameter(name, in, isRequired, meaning, Collections.unmodifiableSortedMap(more), example);
    }

    public Parameter required() {
        return new Parameter(name, in, true, meaning, schema, example);
    }

    public Parameter example(Object value) {
        return new Parameter(name, in, isRequired, meaning, schema, value);
    }
}
