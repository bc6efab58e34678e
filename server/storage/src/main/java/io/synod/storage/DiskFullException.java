package io.synod.storage;

/** A commit found no room on the disk. No part of the commit was synced, and earlier commits are not in doubt. */
public final class DiskFullException extends ResourceExhaustedException {

    public DiskFullException(String message, Throwable cause) {
        super(message, cause);
    }
}
