package io.synod.boot.submit;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the JSON of submissions. Of a member that is given twice, Jackson either keeps the last, which could drop a
 * condition, or refuses even two equal ones, which earlier releases took and understood.
 */
public final class JsonTrees {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private JsonTrees() {}

    /**
     * Reads the value that begins with the parser's present token. The parser bounds its depth.
     *
     * @throws IllegalArgumentException if an object has a member twice, with different values
     */
    public static JsonNode read(JsonParser json) {
        return switch (json.currentToken()) {
            case null -> NODES.missingNode();
            case START_OBJECT -> object(json);
            case START_ARRAY -> array(json);
            case VALUE_STRING -> NODES.stringNode(json.getString());
            case VALUE_NULL -> NODES.nullNode();
            case VALUE_NUMBER_INT -> NODES.numberNode(json.getBigIntegerValue());
            // No member of a submission takes a fraction or a truth value, so such a node is only ever refused.
            default -> NODES.pojoNode(json.getString());
        };
    }

    private static ObjectNode object(JsonParser json) {
        ObjectNode object = NODES.objectNode();
        while (json.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = json.currentName();
            json.nextToken();
            object.set(name, once(name, object.get(name), read(json)));
        }
        return object;
    }

    private static ArrayNode array(JsonParser json) {
        ArrayNode array = NODES.arrayNode();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            array.add(read(json));
        }
        return array;
    }

    /**
     * Returns the value of a member.
     *
     * @param earlier what was given under that name before; null if nothing was
     * @throws IllegalArgumentException if the two differ
     */
    public static <T> T once(String name, @Nullable T earlier, T value) {
        if (earlier != null && !earlier.equals(value)) {
            throw new IllegalArgumentException(
                    "'%.60s' is given twice, with different values".formatted(name));
        }
        return value;
    }
}
