package io.synod.response;

import io.synod.checkpoint.Checkpoint;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A checkpoint as it is told.
 *
 * @param logId names the log
 * @param bytes how many bytes it has
 */
@JsonDoc(name = "Checkpoint")
public record CheckpointInfo(
        @JsonDoc("Absent for one without a name") @OmitsNull @Nullable String name,
        @JsonDoc("The last instance that it includes") long instance,
        String logId,
        @JsonDoc(value = "When it was stored", keywords = "'format':'date-time'") String time,
        long bytes) {

    /** Names a checkpoint in a message. The name is empty if it has none. */
    public static String inWords(String name, long instance) {
        return "the checkpoint " + (name.isEmpty() ? "" : "'" + name + "' ") + "at instance " + instance;
    }

    public static CheckpointInfo of(Checkpoint checkpoint) {
        return new CheckpointInfo(checkpoint.name().isEmpty() ? null : checkpoint.name(), checkpoint.instance(),
                checkpoint.logId().toString(), Instant.ofEpochMilli(checkpoint.timeMillis()).toString(),
                checkpoint.bytes());
    }
}
