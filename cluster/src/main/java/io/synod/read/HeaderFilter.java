package io.synod.read;

import io.synod.protocol.stream.Labels;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects values by their headers. A value needs each of the names, with one of the texts that are given for that name.
 *
 * @param texts the texts of each name
 */
public record HeaderFilter(Map<String, Set<String>> texts) {

    /** Selects every value. */
    public static final HeaderFilter NONE = new HeaderFilter(Map.of());

    /** @throws IllegalArgumentException unless each header is written as {@code NAME:TEXT} */
    public static HeaderFilter of(List<String> headers) {
        Map<String, Set<String>> texts = new HashMap<>();
        for (String header : headers) {
            int colon = header.indexOf(':');
            if (colon < 1) {
                throw new IllegalArgumentException("a header must be written as NAME:TEXT, such as type:Paid");
            }
            texts.computeIfAbsent(header.substring(0, colon), name -> new HashSet<>()).add(header.substring(colon + 1));
        }
        return new HeaderFilter(texts);
    }

    public boolean selectsAll() {
        return texts.isEmpty();
    }

    public boolean selects(Labels labels) {
        return texts.entrySet().stream().allMatch(one -> one.getValue().contains(labels.headers().get(one.getKey())));
    }
}
