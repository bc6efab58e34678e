package io.synod.torture.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.model.Place;
import io.synod.model.Selection;
import io.synod.model.Write;
import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RemoteApplicationTests {

    @Test
    @Timeout(60)
    void callsAnswersAndFailuresPassThroughTheSocket(@TempDir Path directory) throws Exception {
        Path socket = directory.resolve("s");
        ExecutorService server = Executors.newSingleThreadExecutor();
        try (Synod synod = EmbeddedSynod.inMemory()) {
            var _ = server.submit(() -> {
                ApplicationServer.serve(synod, socket);
                return socket;
            });
            Application application = RemoteApplication.at(socket);
            Mark start = firstAnswer(application);
            List<Outcome> outcomes = application.append(List.of(bid("a", start), bid("b", start)), start.log());
            assertThat(outcomes).extracting(Outcome::kind).containsExactly(Outcome.Kind.ACKNOWLEDGED,
                    Outcome.Kind.CONFLICT);
            assertThat(application.read(Selection.of("seat"), start).items()).extracting(LogCalls.Item::id)
                    .containsExactly("a");
            CommandCalls.Ended ended =
                    application.command("seat", StreamCalls.Decision.APPEND, Write.of(Write.Value.of("c", "seat")));
            assertThat(ended.outcome()).extracting(Outcome::kind).isEqualTo(Outcome.Kind.ACKNOWLEDGED);
            assertThat(application.command("seat", StreamCalls.Decision.THROW, bid("d", start)))
                    .isEqualTo(new CommandCalls.Ended(List.of(List.of("a", "c")), null));
            Write keyed = Write.of(Write.Value.of("e", "seat")).withKey("k");
            assertThat(application.request("seat", StreamCalls.Decision.APPEND, keyed).result())
                    .containsExactly("a", "c");
            assertThat(application.request("seat", StreamCalls.Decision.THROW, keyed).first()).isNotNull();

            assertThat(application.update("u").count()).isOne();
            application.closeRegister();
            assertThat(application.query().id()).isEqualTo("u");
            assertThatThrownBy(() -> application.read(Selection.ALL, new Mark("0123456789abcdef", new Place(2, 0))))
                    .isInstanceOfSatisfying(CallFailure.class,
                            failure -> assertThat(failure.kind()).isEqualTo(Outcome.Kind.GONE));
        } finally {
            server.shutdownNow();
        }
    }

    private static Write bid(String id, Mark read) {
        return Write.of(Write.Value.of(id, "seat")).ifUnchanged("seat", read.place());
    }

    private static Mark firstAnswer(Application application) throws IOException, InterruptedException {
        while (true) {
            try {
                return application.position();
            } catch (SocketException _) {
                // The server does not listen yet.
                Thread.onSpinWait();
            }
        }
    }
}
