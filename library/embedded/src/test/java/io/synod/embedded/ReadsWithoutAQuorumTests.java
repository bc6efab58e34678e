package io.synod.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Member 2 is down while an order is acknowledged, and then runs alone. */
@Tag("slow")
@Timeout(60)
class ReadsWithoutAQuorumTests {

    private static final List<String> READS = List.of("/api/values?stream=order", "/api/values?order=newest",
            "/api/values?wait=1", "/api/streams?prefix=order", "/api/consumers?", "/api/erasures?after=0",
            "/api/erasures/latest?", "/api/erasures/preview?stream=order");

    @TempDir
    private Path directory;

    @Test
    void m11ALoneMemberRefusesEveryReadWithAnEndUnlessItAsksForLess() throws Exception {
        try (Members members = new Members(directory, 3); ExecutorService threads = Executors.newCachedThreadPool()) {
            members.startAll(UnaryOperator.identity());
            members.synod(2).log(Codec.TEXT).append(Append.of("opened").to("shop")).join();
            members.synod(2).close();
            members.synod(0).log(Codec.TEXT).append(Append.of("placed").to("order")).join();
            members.synod(0).close();
            members.synod(1).close();
            members.start(2, UnaryOperator.identity());

            List<Callable<HttpResponse<String>>> calls = new ArrayList<>();
            READS.forEach(read -> calls.add(() -> members.call(2, read, null)));
            calls.add(() -> members.call(2, "/api/values?stream=order", null, "Accept", "application/x-ndjson"));
            for (Future<HttpResponse<String>> call : threads.invokeAll(calls)) {
                assertThat(call.get().body()).as("%s", call.get().uri()).contains("problem:no-quorum");
            }
            for (String read : READS) {
                assertThat(members.call(2, read + "&linearizable=false", null).statusCode()).as(read).isEqualTo(200);
            }
        }
    }
}
