package io.synod.torture.cluster;

import java.io.InputStream;
import java.io.OutputStream;

/** Takes the torture's end of the channel to the application in each process of an embedded member. */
@FunctionalInterface
public interface MemberChannels {

    /**
     * Tells that the process of a member was launched. The call comes from any thread, and must not block.
     *
     * @param life names this life of the process, such as {@code replica-1.4}; no other life has the name
     * @param fromMember what the application writes; it ends when the process ends, however the process ends
     * @param toMember what the application reads. A write blocks while the process is halted and the pipe is full.
     */
    void opened(String life, InputStream fromMember, OutputStream toMember);
}
