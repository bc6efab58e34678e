package io.synod;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * For a replicated object that writes its own snapshots. Without it a snapshot holds the object's fields, except transient ones. The two calls
 * never come while a command runs.
 */
public interface Snapshots {

    /** Writes the whole state. */
    void save(OutputStream out) throws IOException;

    /** Takes over a state that {@link #save} wrote, here or at another copy; what the object held before is gone. */
    void restore(InputStream in) throws IOException;
}
