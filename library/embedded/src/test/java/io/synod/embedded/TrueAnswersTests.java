package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConflictException;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Position;
import io.synod.Synod;
import io.synod.SynodException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Positions, histories and reports pass for nothing that they are not. */
@Timeout(60)
@Tag("slow")
class TrueAnswersTests {

    @TempDir
    Path directory;

    @Test
    void aPositionWithoutAnIndexMakesNothingMissAValue() {
        try (Synod synod = EmbeddedSynod.open(directory)) {
            Log<String> log = synod.log(Codec.TEXT);
            Position first = log.append(Append.of("a").to("other").and("b").to("user").and("c").to("user")).join();
            Position unknown = Position.parse(first.log() + "/" + first.instance() + ":-");

            for (Position at : List.of(unknown, unknown.next())) {
                assertThatThrownBy(() -> log.erase("user", at)).isExactlyInstanceOf(SynodException.class)
                        .hasMessageContaining("nothing was erased");
                assertThatThrownBy(log.append(Append.of("d").ifUnchanged("other", at))::join)
                        .hasCauseInstanceOf(ConflictException.class);
                assertThat(log.stream().read(at).values()).containsExactly("a", "b", "c");
                try (LogReader<String> reader = log.follow(at)) {
                    assertThat(reader.iterator().next().position()).isEqualTo(first);
                }
            }
            log.append(Append.<String>empty().moving("mail", null, unknown)).join();
            assertThat(log.consumer("mail").position()).isEqualTo(first);
        }
    }

    @Test
    void theProgressOfImportsIsInNoReportButScriptsStillFindIt() throws Exception {
        try (Members members = new Members(directory, 1)) {
            Log<String> log = members.start(0, node -> node).log(Codec.TEXT);
            Position number = new Position(log.append("a").join().log(), 1, 7);
            List<String> ofImport =
                    List.of("synod-import/name/a", "synod-import/0000000007/count", "synod-import/0000000007/sum");
            Append<String> moves = Append.<String>empty().moving("synod-import/mine", null, number);
            for (String name : ofImport) {
                moves = moves.moving(name, null, number);
            }
            log.append(moves).join();

            String report = await().until(() -> members.call(0, "/actuator/paxos", null).body(),
                    body -> body.contains("synod-import/mine"));
            assertThat(report).contains("\"consumerCount\":1").doesNotContain(ofImport);
            assertThat(members.call(0, "/api/consumers", null).body()).contains(ofImport);
        }
    }
}
