package io.synod.peers;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** One of three embedded members, sealed, each with a copy of the map. Its arguments are {@code ID PORT memory|durable DIRECTORY}. */
public final class SynodMember {

    private SynodMember() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        int id = Integer.parseInt(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        EmbeddedSynod.Builder member = EmbeddedSynod
                .member(id, "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(port, port + 1, port + 2))
                .property("paxos.security.keys", SealKey.draw(1, new Random(port)).text());
        try (Synod synod = (arguments[2].equals("memory") ? member.inMemory() : member.directory(Path.of(arguments[3])))
                .start()) {
            // Member 0 stands for election first.
            MemberLoads.serve(() -> id == 0, SynodPutGet.entriesAt(synod));
        }
    }
}
