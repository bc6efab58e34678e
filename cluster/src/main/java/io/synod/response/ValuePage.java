package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the log.
 *
 * @param logId names the log
 * @param values the values, in order
 */
@JsonDoc(name = "Page")
public record ValuePage(
        String logId,
        List<DeliveredValue> values,
        @JsonDoc("Where the next page begins. If there are no values and it is not after lastInstance,"
                + " enough of the log was looked at in vain: continue from there at once. A condition on"
                + " the streams that were read to their end names this position") String next,
        @JsonDoc("The first instance that is retained") long firstInstance,
        @JsonDoc("The last that was delivered, and not after to") long lastInstance,
        @JsonDoc("False if the read reaches back to the earliest value that is retained, and retention"
                + " may have dropped earlier ones of the streams that were read") boolean complete,
        @JsonDoc("True if a value of the streams that were read is erased in the part of the log that this page"
                + " covers") boolean erased,
        @JsonDoc("The page reflects all erasures up to this instance, and the learner had no later one when it began"
                + " the page. If it has grown since an earlier page, values of that page may be"
                + " erased") long lastErasure,
        @JsonDoc("Only with stream: no erasure after this instance has taken a value of the streams that were read."
                + " An earlier page still holds if its lastErasure is at least"
                + " this") @OmitsNull @Nullable Long lastStreamErasure,
        @JsonDoc("Only with stream, and from protocol level 7 on: for the erasureMark of an append that rests on this"
                + " page") @OmitsNull @Nullable Long erasureMark,
        @JsonDoc("Absent with linearizable=false. All that was acknowledged anywhere before the"
                + " request lies at or before this instance") @OmitsNull @Nullable Long readIndex,
        @JsonDoc("Why the learner delivers no more") @OmitsNull @Nullable String stopped,
        @JsonDoc("Why the learner delivers nothing now: it is cut off from the cluster, or its disk is full."
                + " Another learner may have more") @OmitsNull @Nullable String paused,
        @JsonDoc("Only in a read by time: true if imported values were met, or begin the streams that were read. The"
                + " read goes by the time of their import, and not by"
                + " their header synod-time") @OmitsNull @Nullable Boolean otherTimes) {}
