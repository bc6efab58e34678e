package io.synod.storage;

import java.io.IOException;

/**
 * A commit failed before its sync, because the disk was full or the process had too many open files. Earlier commits
 * are not in doubt, so the store may be opened again.
 */
public sealed class ResourceExhaustedException extends IOException permits DiskFullException {

    public ResourceExhaustedException(String message, Throwable cause) {
        super(message, cause);
    }
}
