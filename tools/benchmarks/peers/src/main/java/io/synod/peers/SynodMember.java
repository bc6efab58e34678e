package io.synod.peers;

import io.synod.Replicated;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.SealKey;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;

/**
 * One of three embedded members, sealed, each with a copy of the map. Its arguments are
 * {@code ID PORT memory|durable DIRECTORY}.
 */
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
            Replicated<SynodPutGet.Store> store = SynodPutGet.storeAt(synod);
            MemberLoads.serve(() -> leads(store.call(), port + id), new SynodPutGet.Copy(store.call(), store.read()),
                    new SynodPutGet.Copy(store.call(), store.local()));
        }
    }

    private static boolean leads(SynodPutGet.Store store, int port) {
        // Once a value is decided, there is a leader.
        store.put(-1, new byte[0]);
        URI members = URI.create("http://127.0.0.1:" + (port + NodeType.HTTP_ABOVE_UDP) + "/actuator/members");
        try (InputStream in = members.toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("\"leads\":true");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
