package io.synod.spring.json;

import java.io.StringWriter;
import java.time.DateTimeException;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;

/**
 * Compares a value with the one that was read from its JSON. Many classes have no {@code equals}, so it compares
 * descriptions: the JSON of each value, with the classes of its objects and the regions of its times. Thread-safe.
 */
final class ReadBack {

    private static final String CLASS = "\0class";

    private final ObjectWriter writer;
    private final ObjectReader trees;

    ReadBack(ObjectWriter writer, ObjectReader trees) {
        // An application that has given its mapper a time zone has asked for times in that zone.
        this.writer = writer.getConfig().hasExplicitTimeZone() ? writer
                : writer.with(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID);
        this.trees = trees;
    }

    /** Says what has not come back, and the remedy. Returns null if nothing is lost. */
    @Nullable
    String loss(Object given, Object read) {
        String before = describe(given);
        String after = describe(read);
        return before.equals(after) ? null
                : loss("the value", trees.readTree(before), trees.readTree(describe(given)), trees.readTree(after));
    }

    private String describe(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = writer.createGenerator(text)) {
            writer.writeValue(new JsonGeneratorDelegate(json, false) {
                @Override
                public JsonGenerator writeStartObject(@Nullable Object owner) {
                    super.writeStartObject(owner);
                    return owner == null || owner instanceof Map || owner instanceof JsonNode
                            || owner.getClass().getName().startsWith("java.") ? this
                                    : writeStringProperty(CLASS, owner.getClass().getName());
                }
            }, value);
        }
        return text.toString();
    }

    /** @param again describes the given value once more. What differs each time, as a cipher text does, is no loss */
    private static @Nullable String loss(String place, JsonNode given, JsonNode again, JsonNode read) {
        if (given.equals(read)) {
            return null;
        }
        if (given.isObject() && read.isObject()) {
            return lossInFields(place, given, again, read);
        }
        if (given.isArray() && read.isArray() && given.size() == read.size() && given.size() == again.size()) {
            String inOrder = lossInElements(place, given.valueStream().toList(), again.valueStream().toList(),
                    read.valueStream().toList());
            // A set comes back in an order of its own.
            return inOrder == null ? null : lossInElements(place, sorted(given), sorted(again), sorted(read));
        }
        if (!given.equals(again) || contents(given).equals(contents(read))) {
            return null;
        }
        return timeWithRegion(given) != null
                ? place + " would lose its time zone's region. Use an OffsetDateTime, or enable Jackson's"
                        + " WRITE_DATES_WITH_ZONE_ID"
                : place + " would come back changed. A field needs a setter or a parameter in the constructor, and a"
                        + " derived getter needs @JsonIgnore, or @JsonProperty(access = READ_ONLY) to be stored";
    }

    private static @Nullable String lossInFields(String place, JsonNode given, JsonNode again, JsonNode read) {
        // A field of the type Object gives a map back, as its declaration says.
        if (given.has(CLASS) && read.has(CLASS) && !given.get(CLASS).equals(read.get(CLASS))) {
            return place + " has a " + given.get(CLASS).asString() + " that would come back as a "
                    + read.get(CLASS).asString() + ". A type with subtypes needs @JsonTypeInfo";
        }
        Set<String> names = new TreeSet<>(given.propertyNames());
        names.addAll(read.propertyNames());
        names.remove(CLASS);
        for (String name : names) {
            if (!given.path(name).equals(read.path(name))) {
                String loss = loss("the field " + CodecWarnings.shown(name), given.path(name), again.path(name),
                        read.path(name));
                if (loss != null) {
                    return loss;
                }
            }
        }
        return null;
    }

    private static @Nullable String lossInElements(String place, List<JsonNode> given, List<JsonNode> again,
            List<JsonNode> read) {
        for (int index = 0; index < given.size(); index++) {
            String loss = loss(place, given.get(index), again.get(index), read.get(index));
            if (loss != null) {
                return loss;
            }
        }
        return null;
    }

    private static List<JsonNode> sorted(JsonNode array) {
        return array.valueStream().map(element -> Map.entry(contents(element), element))
                .sorted(Comparator.comparing(Map.Entry::getKey)).map(Map.Entry::getValue).toList();
    }

    /** Returns a text that is the same for the same contents, in whatever order and notation. */
    private static String contents(JsonNode node) {
        if (node.isNumber()) {
            return node.decimalValue().stripTrailingZeros().toString();
        }
        if (node.isString()) {
            ZonedDateTime time = timeWithRegion(node);
            // The offset says all about a region such as Etc/UTC.
            return '"' + (time != null && time.getZone().getRules().isFixedOffset()
                    ? node.asString().substring(0, node.asString().indexOf('[')) : node.asString()) + '"';
        }
        if (node.isBoolean()) {
            return node.asString();
        }
        // Null, an absent field and an empty container all have no contents.
        return node.isEmpty() ? "" : (node.isArray() ? node.valueStream().map(ReadBack::contents)
                : node.propertyStream().filter(field -> !field.getKey().equals(CLASS))
                        .map(field -> field.getKey() + ":" + contents(field.getValue())))
                .sorted().collect(Collectors.joining(",", "(", ")"));
    }

    private static @Nullable ZonedDateTime timeWithRegion(JsonNode node) {
        try {
            return node.isString() && node.asString().endsWith("]") ? ZonedDateTime.parse(node.asString()) : null;
        } catch (DateTimeException e) {
            return null;
        }
    }
}
