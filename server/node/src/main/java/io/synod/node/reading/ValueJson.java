package io.synod.node.reading;

import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** Writes values as JSON, in the same form as {@code GET /api/values}. */
public final class ValueJson {

    private final ObjectWriter writer;

    public ValueJson(JsonMapper mapper) {
        this.writer = mapper.writerFor(DeliveredValue.class);
    }

    public String write(DeliveredValue value) {
        return writer.writeValueAsString(value);
    }
}
