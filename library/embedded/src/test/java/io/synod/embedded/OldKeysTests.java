package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Log;
import io.synod.Position;
import io.synod.RefusedException;
import io.synod.Synod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule U6: embedded members and applications on UDP recognize a retry whose key the log's table has forgotten. */
@Tag("slow")
@Timeout(120)
class OldKeysTests {

    private static final int KEYS_MAX = 65_536;
    private static final Append<String> PAYMENT = Append.of("-700").to("wallet").withKey("payment");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLateRetryGetsTheFirstPosition(boolean hasDisk) {
        try (Members members = new Members(directory, 1);
                Synod member = start(members, hasDisk);
                Synod onUdp = Synod.connect(Map.of("paxos.cluster.replicas", members.addresses()))) {
            Log<String> own = member.log(Codec.TEXT);
            List<Position> first = payTwoWays(own);
            IntStream.rangeClosed(0, KEYS_MAX).mapToObj(click -> own.append("click", "click-" + click)).toList()
                    .forEach(CompletableFuture::join);

            for (Log<String> log : List.of(own, onUdp.log(Codec.TEXT))) {
                assertThat(payTwoWays(log)).isEqualTo(first);
                assertThatThrownBy(log.append("another", "fee")::join).cause().isInstanceOfSatisfying(
                        RefusedException.class,
                        why -> assertThat(why.reason()).isEqualTo(RefusedException.Reason.KEY_OF_ANOTHER_VALUE));
            }
            assertThat(own.stream("wallet").read().values()).containsExactly("-700");
        }
    }

    private Synod start(Members members, boolean hasDisk) {
        EmbeddedSynod.Builder member =
                EmbeddedSynod.member(0, members.addresses()).property("paxos.limits.keys-max", "" + KEYS_MAX);
        return (hasDisk ? member.directory(directory) : member.inMemory()).start();
    }

    private static List<Position> payTwoWays(Log<String> log) {
        return Stream.of(log.append(PAYMENT), log.append("-1", "fee")).map(CompletableFuture::join).toList();
    }
}
