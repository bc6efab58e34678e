package io.synod.response;

import org.jspecify.annotations.Nullable;

/**
 * A file of the copy.
 *
 * @param path the file's path below the learner's data directory
 */
@OmitsNull
public record BackupFile(
        String path,
        long bytes,
        @JsonDoc(value = "Only in a copy that has a name",
                keywords = "'pattern':'^[0-9a-f]{64}$'") @Nullable String sha256) {}
