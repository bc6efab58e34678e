package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.Log;
import io.synod.LogReader;
import io.synod.Synod;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members 0 and 1 have small disks, and only member 2 has the beginning of the log. */
@Tag("slow")
@Timeout(180)
class SmallMemberTests {

    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    private static EmbeddedSynod.Builder small(EmbeddedSynod.Builder member) {
        return member.property("paxos.learner.local-bytes-max", "1MB").property("paxos.learner.memory-instances",
                "256");
    }

    @Test
    void everyInterfaceGivesTheClustersBeginningOrAnError() throws Exception {
        try (Members members = new Members(directory, 3)) {
            members.start(0, SmallMemberTests::small);
            members.start(1, SmallMemberTests::small);
            Log<String> log = members.start(2, member -> member).log(Codec.TEXT);
            log.append(Append.of("first").to("old")).join();
            for (int id = 0; id < 2; id++) {
                while (members.call(id, "/api/values?from=earliest&stream=old", null).statusCode() == 200
                        || !members.call(id, "/api/values?from=earliest", null).body().contains("keeps it from 1;")) {
                    for (int i = 0; i < 300; i++) {
                        log.append("x".repeat(20_000)).join();
                    }
                }
            }
            log.append(Append.of("last").to("old", "new")).join();

            assertHttpRefuses(members);
            assertReadsAll(members.synod(0), "embedded");
            assertThat(members.call(0, "/api/consumers", null).body()).contains("\"retained\":true");
            try (Balancer balancer = new Balancer(members, 3);
                    Synod byUrl = Synod.connect("synod://" + balancer.address())) {
                assertReadsAll(byUrl, "by-url");
            }

            members.synod(2).close();
            members.synod(0).close();
            Log<String> restarted = members.start(0, SmallMemberTests::small).log(Codec.TEXT);
            assertHttpRefuses(members);
            assertThatThrownBy(() -> restarted.stream("old").read()).hasMessageContaining("has not answered");
            try (ConsumerClaim<String> claim = Objects.requireNonNull(restarted.consumer("embedded").claim());
                    LogReader<String> reader = claim.follow(claim.position())) {
                assertThat(reader.poll(Duration.ofSeconds(1))).isNull();
                members.start(2, member -> member);
                assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("first");
            }
        }
    }

    private static void assertHttpRefuses(Members members) throws IOException, InterruptedException {
        for (HttpResponse<String> answer : List.of(members.call(0, "/api/values?from=earliest", null),
                members.call(0, "/api/values?stream=old", null),
                members.call(0, "/api/values", null, "Accept", "application/x-ndjson"),
                members.call(0, "/api/streams", null))) {
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.body()).contains("elsewhere");
        }
        assertThat(members.call(0, "/api/values?from=earliest&stream=new", null).statusCode()).isEqualTo(200);
    }

    private static void assertReadsAll(Synod synod, String consumer) throws InterruptedException {
        Log<String> log = synod.log(Codec.TEXT);
        log.consumer(consumer).resetToEarliest();
        assertThat(Objects.requireNonNull(log.consumer(consumer).position()).instance()).isEqualTo(1);
        assertThat(log.stream("old").readLast(5)).hasSize(2);
        assertThat(log.stream("old").read().values()).containsExactly("first", "last");
        try (LogReader<String> reader = log.followAll()) {
            assertThat(Objects.requireNonNull(reader.poll(SOON)).value()).isEqualTo("first");
        }
    }
}
