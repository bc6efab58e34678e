package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.Codec;
import io.synod.Entry;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.RefusedException;
import io.synod.Synod;
import io.synod.SynodException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers that begin before their cluster answers, and readers that outlive their connection. */
@Timeout(60)
class ReadersAtTheEndsTests {

    private static final Duration SOON = Duration.ofSeconds(10);

    @TempDir
    private Path directory;

    private static String urlOf(Members members) {
        return "synod://127.0.0.1:" + members.httpPort(0);
    }

    private static <V> FutureTask<V> begun(FutureTask<V> task) {
        Thread.ofPlatform().daemon().start(task);
        return task;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closingAConnectionEndsItsWaitingReaders(boolean isByUrl) {
        Leftovers leftovers = new Leftovers();
        try (Members members = new Members(directory, 1)) {
            members.startAll(member -> member);
            Synod synod = isByUrl ? Synod.connect(urlOf(members)) : members.synod(0);
            Log<String> log = synod.log(Codec.TEXT);
            LogReader<String> looped = log.followNew();
            LogReader<String> polled = log.stream("quiet").followAll();
            List<String> got = new CopyOnWriteArrayList<>();
            var loop = begun(new FutureTask<>(() -> looped.forEach(entry -> got.add(entry.value())), true));
            FutureTask<Entry<String>> poll = begun(new FutureTask<>(() -> polled.poll(Duration.ofHours(1))));
            log.append("new").join();
            await().until(() -> got.equals(List.of("new")));

            synod.close();

            assertThat(loop).succeedsWithin(SOON);
            assertThat(poll).failsWithin(SOON).withThrowableThat().withCauseInstanceOf(RefusedException.class);
            assertThatThrownBy(log::followAll).isInstanceOf(RefusedException.class);
        }
        await().untilAsserted(() -> assertThat(leftovers.newThreads()).isEmpty());
    }

    @Tag("slow")
    @Test
    void followNewThrowsIfNobodyTellsWhereTheLogEnds() {
        try (Members members = new Members(directory, 3); Synod byUrl = Synod.connect(urlOf(members))) {
            Synod alone = members.start(0, member -> member);

            for (var call : List.of(begun(new FutureTask<>(alone.log(Codec.TEXT)::followNew)),
                    begun(new FutureTask<>(byUrl.log(Codec.TEXT)::followNew)))) {
                assertThat(call).failsWithin(Duration.ofSeconds(40)).withThrowableThat()
                        .withCauseInstanceOf(SynodException.class);
            }
        }
    }
}
