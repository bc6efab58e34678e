package io.synod.response;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a copy.
 *
 * @param cluster the cluster's name
 * @param learner the learner's id
 * @param log the log
 */
@JsonDoc(name = "Backup")
@OmitsNull
public record BackupManifest(
        String cluster,
        int learner,
        String log,
        @JsonDoc("The first instance in the copy; 0 if the copy was not read") long first,
        @JsonDoc("The last instance that is certainly in the copy") long instance,
        @JsonDoc("The value of paxos.cluster.continues for a log that begins from this copy") String continues,
        List<BackupFile> files,
        @JsonDoc(value = "The instances that the copy lacks between its first and its last, as in 4-7,12",
                optional = true) @Nullable String holes) {}
