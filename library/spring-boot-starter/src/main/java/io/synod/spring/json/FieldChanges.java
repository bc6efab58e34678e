package io.synod.spring.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** The fields, at any depth, in which stored JSON differs from the JSON of the value that was read from it. */
final class FieldChanges {

    /** Each compared element of an array may have to be sought among all the others. */
    private static final int SOUGHT_MAX = 100;

    /** The stored fields that the value has dropped. */
    final Set<String> dropped = new TreeSet<>();
    /** The value's fields that were not stored, and are null, zero, false or empty. */
    final Set<String> unfilled = new TreeSet<>();
    /** Whether a dropped and an unfilled field differ only as naming strategies do. */
    boolean isRespelled;
    /** Is false if a stored zero leaves open whether its field was dropped, or was read under an alias. */
    boolean holdsForShape = true;

    FieldChanges(JsonNode stored, JsonNode read) {
        compare(stored, read);
    }

    private void compare(JsonNode stored, JsonNode read) {
        if (stored.isArray() && read.isArray()) {
            // A set comes back in an order of its own.
            IntStream.range(0, Math.min(stored.size(), read.size()))
                    .filter(index -> !stored.get(index).equals(read.get(index))).limit(SOUGHT_MAX)
                    .forEach(index -> compare(stored.get(index), closest(stored.get(index), read.get(index), read)));
        } else if (stored.isObject() && read.isObject()) {
            List<String> added = new ArrayList<>(read.propertyNames());
            added.removeIf(stored::has);
            stored.forEachEntry((name, value) -> {
                if (read.has(name)) {
                    compare(value, read.get(name));
                } else if (!value.isNull()) {
                    onMissing(name, value, read, added);
                }
            });
            added.stream().filter(name -> isBlank(read.get(name))).map(CodecWarnings::shown).forEach(unfilled::add);
        }
    }

    private static JsonNode closest(JsonNode stored, JsonNode atSameIndex, JsonNode read) {
        return read.valueStream().reduce(atSameIndex,
                (best, other) -> equalLeaves(stored, other) > equalLeaves(stored, best) ? other : best);
    }

    private static int equalLeaves(JsonNode one, JsonNode other) {
        return one.isObject()
                ? one.propertyStream().mapToInt(field -> equalLeaves(field.getValue(), other.path(field.getKey())))
                        .sum()
                : one.equals(other) ? 1 : 0;
    }

    private void onMissing(String name, JsonNode value, JsonNode read, List<String> added) {
        for (int index = 0; index < added.size(); index++) {
            if (read.get(added.get(index)).equals(value)) {
                holdsForShape &= !isBlank(value);
                added.remove(index);
                return;
            }
        }
        dropped.add(CodecWarnings.shown(name));
        if (added.stream().anyMatch(other -> isBlank(read.get(other)) && bare(other).equalsIgnoreCase(bare(name)))) {
            isRespelled |= !isBlank(value);
            holdsForShape &= !isBlank(value);
        }
    }

    private static String bare(String name) {
        return name.replaceAll("(?<=.)[-_.]", "");
    }

    private static boolean isBlank(JsonNode value) {
        return switch (value.getNodeType()) {
            case NUMBER -> value.numberValue().doubleValue() == 0;
            case BOOLEAN -> !value.booleanValue();
            case STRING -> value.stringValue().isEmpty() || value.stringValue().equals("\0");
            default -> value.isEmpty();
        };
    }

    boolean looksRenamed() {
        return !dropped.isEmpty() && !unfilled.isEmpty();
    }

    String describe() {
        return "the stored fields " + dropped + " are not read, and the fields " + unfilled + " are not stored."
                + " A renamed field needs @JsonAlias or an upcaster, and the mapper needs the naming strategy with"
                + " which the value was written";
    }
}
