package io.synod.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import io.synod.protocol.NodeType;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.runtime.Node;
import io.synod.runtime.loop.EventLoop;
import io.synod.runtime.setup.NodeSettings;
import io.synod.runtime.transport.Transport;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFollowerTests {

    @Test
    void theKeysFollowEachChangeOfTheFileAlsoBackToAFormerText(@TempDir Path directory) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        String first = SealKey.draw(1, random).text();
        String second = SealKey.draw(2, random).text();
        Transport unused = (Transport) Proxy.newProxyInstance(Transport.class.getClassLoader(),
                new Class<?>[] {Transport.class}, (_, method, _) -> {
                    throw new AssertionError("a loop that never runs has called " + method);
                });
        Node node = new Node(NodeSettings.of(NodeType.CLIENT, 0, 7, 1, new ClusterLayout(1, 1, 1, false), 1_472),
                List.of(), (_, _) -> {}, _ -> {}, unused, random);
        EventLoop loop = new EventLoop(node, unused);
        Path file = directory.resolve("cluster.keys");
        KeySource source = new KeySource(file, NodeType.CLIENT, KeyRing.parse(first));
        StringBuilder seen = new StringBuilder();

        try (KeyFollower keys = new KeyFollower(source, node, loop, new KeyFollower.Listener() {})) {
            for (String text : List.of(first, second, first, "wrong", "wrong", first, second, second)) {
                Files.writeString(file, text);
                keys.look(source, file);
                seen.append(keys.sendingId()).append(keys.problem() == null ? " " : "! ");
            }
        }

        assertThat(seen).hasToString("1 2 1 1! 1! 1 2 2 ");
        assertThat(loop.mailboxTasks()).isEqualTo(3);
    }
}
