package io.synod;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Lets a replicated object write its own snapshots. If an object does not implement this interface, its snapshots hold
 * all its fields except the transient ones. The library calls {@link #save} and {@link #restore} only between commands.
 * {@link Synod#replicate} calls both once, and refuses an object that cannot restore its initial state.
 */
public interface Snapshots {

    /** Writes the whole state. */
    void save(OutputStream out) throws IOException;

    /** Replaces the whole state with a snapshot that {@link #save} wrote, at this copy or at another copy. */
    void restore(InputStream in) throws IOException;
}
