package io.synod.cli.transfer;

import io.synod.protocol.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.node.StringNode;

/** Puts the type of an event into its JSON, where typed readers expect it. Other stores have it in a column. */
final class EventType {

    private static final String RULE = "with \"type\", its \"value\" must be one JSON object in UTF-8";

    private EventType() {}

    /**
     * Returns an object with the property {@code type}, and otherwise as it was spelled. The progress of an import has
     * a checksum of the result, so a later release must return the same bytes.
     *
     * @throws IllegalArgumentException if the value is no object, or that property holds something else
     */
    static Bytes putInto(Bytes value, String type) {
        String json = value.utf8();
        boolean isEmpty = true;
        boolean hasType = false;
        try (JsonParser parser = ValueLine.JSON.createParser(ObjectReadContext.empty(), json)) {
            if (!json.stripLeading().startsWith("{") || !Bytes.ofUtf8(json).equals(value)) {
                throw new IllegalArgumentException(RULE + ", but is " + ValueLine.shown(json));
            }
            parser.nextToken();
            for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                JsonToken token = parser.nextToken();
                if (name.equals("type") && !(token == JsonToken.VALUE_STRING && type.equals(parser.getString()))) {
                    throw new IllegalArgumentException("its \"value\" has a property \"type\" of its own, which is not "
                            + ValueLine.shown(type) + "; rename that property in the query");
                }
                hasType |= name.equals("type");
                isEmpty = false;
                parser.skipChildren();
            }
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException(RULE + ", but more follows the object");
            }
        } catch (JacksonException e) {
            throw new IllegalArgumentException(RULE + ", but " + ValueLine.faultOf(json, e), e);
        }
        return hasType ? value
                : Bytes.ofUtf8("{\"type\":" + StringNode.valueOf(type) + (isEmpty ? "" : ",")
                        + json.substring(json.indexOf('{') + 1));
    }
}
