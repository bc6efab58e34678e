package io.synod.response;

import io.synod.protocol.stream.PseudoConsumers;
import java.util.List;

/** All consumers, by their names. */
@JsonDoc(name = "Consumers")
public record ConsumerList(
        String logId,
        @JsonDoc("By their names") List<ConsumerStatus> consumers) {

    /** Returns those that people are shown. The JSON has the others too, since scripts look them up to delete them. */
    public List<ConsumerStatus> shown() {
        return consumers.stream().filter(one -> !PseudoConsumers.isHidden(one.name())).toList();
    }
}
