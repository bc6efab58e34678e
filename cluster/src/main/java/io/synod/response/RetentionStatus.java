package io.synod.response;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** How much of the log a cluster keeps, as one learner knows it. Limits are written as in {@code age=7d,bytes=2GB}. */
@OmitsNull
public record RetentionStatus(
        String logId,
        @JsonDoc("The limits of the cluster. Below protocol level 5 they are this learner's") String limits,
        @JsonDoc("Those of the limits that somebody has chosen; empty for none") String chosen,
        @JsonDoc("Those of the chosen limits that an operator has set by a call; empty for none") String ordered,
        @JsonDoc("The limits of this learner, which may hold less") String learnerLimits,
        @JsonDoc("Whether the limits are decided in the log, which needs protocol level 5") boolean inLog,
        @JsonDoc("The first instance that this learner has") long firstInstance,
        @JsonDoc("The bytes at this learner that count toward the limit of bytes") long retainedBytes,
        @JsonDoc(value = "The instance before which an operator has dropped the log; absent if none has",
                optional = true) @Nullable Long droppedBefore,
        @JsonDoc(value = "What the limits in the request would do; only if they lower a limit",
                optional = true) @Nullable Lowering lowering) {

    /** What lower limits drop at this learner at once. More goes later, as the log grows and ages. */
    @OmitsNull
    public record Lowering(
            @JsonDoc("The present limits that would be lowered") String from,
            @JsonDoc("How many instances would go, from the first one on") long instances,
            long bytes,
            @JsonDoc(value = "The log's time at the first instance that would stay",
                    keywords = "'format':'date-time'", optional = true) @Nullable String before,
            @JsonDoc(value = "The newest checkpoints of applications that would lose the log after them",
                    optional = true) @Nullable List<CheckpointInfo> stranded) {

        /** Says what would go, in a sentence that lacks its subject and its full stop. */
        public String inWords() {
            return instances == 0 ? "would drop nothing now, and the oldest values of all streams later"
                    : String.format(Locale.ROOT, "would drop its oldest %,d instances (%,d bytes) now", instances,
                            bytes)
                            + (before == null ? "" : ": the values of all streams before " + before)
                            + strandedInWords();
        }

        private String strandedInWords() {
            return stranded == null || stranded.isEmpty() ? "" : ". No application could then start from "
                    + stranded.stream()
                            .map(one -> CheckpointInfo.inWords(Objects.requireNonNullElse(one.name(), ""),
                                    one.instance()))
                            .collect(Collectors.joining(", or from "));
        }
    }
}
