package io.synod.node.client;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.logging.Logger;
import io.synod.node.sharing.LogTables;
import io.synod.node.sharing.Resource;
import io.synod.node.sharing.Sharing;
import io.synod.protocol.stream.StreamLimits;
import io.synod.submission.StreamCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The log's tables for a client-service, which must ask a learner. Thread-safe. */
public final class RemoteTables implements LogTables {

    /** Answers with the names of the consumers, one on each line. */
    public static final String PATH = "/peer/consumers";

    private static final Logger log = Logger.of(RemoteTables.class);
    private static final Duration ANSWER_MAX = Duration.ofSeconds(1);

    private final Supplier<List<StreamCalls>> learners;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile int answering;
    private volatile int consumerCount;

    private RemoteTables(Supplier<List<StreamCalls>> learners) {
        this.learners = learners;
    }

    /** Makes the pools of a client-service. */
    public static Sharing newSharing(Supplier<List<StreamCalls>> learners) {
        RemoteTables tables = new RemoteTables(learners);
        Sharing sharing = new Sharing(tables, System::nanoTime);
        sharing.pool(Resource.CONSUMERS).setLimit(StreamLimits.CONSUMERS_MAX, () -> tables.consumerCount);
        return sharing;
    }

    @Override
    public List<String> consumerNames() {
        List<StreamCalls> all = learners.get();
        List<String> failures = new ArrayList<>();
        int first = answering;
        for (int i = 0; i < all.size(); i++) {
            int next = (first + i) % all.size();
            try {
                List<String> names = ask((HttpStreamCalls) all.get(next));
                answering = next;
                consumerCount = names.size();
                hasWarned.set(false);
                return names;
            } catch (IOException e) {
                failures.add(all.get(next) + ": " + StreamCalls.why(e));
            }
        }
        if (!hasWarned.getAndSet(true)) {
            log.warn("Limited tokens may exceed their shares of the consumers, since no learner lists those: {}",
                    failures);
        }
        return List.of();
    }

    private static List<String> ask(HttpStreamCalls calls) throws IOException {
        ServiceCalls.Response response = calls.learner().call(PATH, null, ANSWER_MAX);
        if (response.status() != HttpURLConnection.HTTP_OK) {
            throw new IOException(HttpStreamCalls.refusal(response.status(), response.body()));
        }
        return new String(response.body(), StandardCharsets.UTF_8).lines().toList();
    }
}
