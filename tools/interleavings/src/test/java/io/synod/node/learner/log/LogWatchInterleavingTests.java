package io.synod.node.learner.log;

import static io.synod.interleavings.Interleavings.awaitThreads;
import static io.synod.interleavings.Interleavings.check;
import static io.synod.interleavings.Interleavings.require;
import static io.synod.interleavings.Interleavings.shared;
import static io.synod.interleavings.Interleavings.together;

import io.synod.learner.output.Delivered;
import io.synod.learner.output.ValueRun;
import io.synod.node.learner.storage.MemoryLearnerStore;
import io.synod.node.policy.erasure.Erasures;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.StorageId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No reader of the delivered log misses an instance, or the end of the log. */
@Tag("slow")
class LogWatchInterleavingTests {

    private static final long LONG = TimeUnit.DAYS.toNanos(1);
    private static final SessionId SESSION = new SessionId(1, 1);
    private static final LogPosition START = LogPosition.atStartOf(1);
    /** Delivers one empty value, whose block is its length. */
    private static final Delivered FIRST =
            new Delivered(1, Bytes.EMPTY, List.of(new ValueRun(SESSION, 1, 1, 0, Bytes.wrap(new byte[Integer.BYTES]))));

    private static void end(LogWatch watch, DeliveredLog log) throws Exception {
        watch.close();
        log.availability().close();
        awaitThreads(watch, "thread");
    }

    @Test
    void anInstanceWakesEveryThreadThatWaitsForIt() throws Exception {
        check(() -> {
            DeliveredLog log = newLog();
            together(() -> require(log.await(1, LONG), "the instance is there"),
                    () -> require(log.await(1, LONG), "the instance is there"), () -> log.append(FIRST));
        });
    }

    @Test
    void aFollowerOfAllValuesIsWokenByTheNextInstanceAndByTheEnd() throws Exception {
        check(() -> {
            DeliveredLog log = newLog();
            LogWatch watch = shared(new LogWatch(log, Thread::new));
            LogWatch.Follower follower = shared(watch.follow(new Interest(null, null, false, Long.MAX_VALUE, null)));
            together(() -> require(follower.await(START, LONG) != null, "the follower gets the instance"),
                    () -> log.append(FIRST));
            together(() -> require(follower.await(LogPosition.atStartOf(2), LONG) == null, "the log has ended"),
                    () -> log.availability().stop("the learner has failed", false));
            end(watch, log);
        });
    }

    @Test
    void aFollowerOfOneSessionIsWokenByItsValueAndByTheClose() throws Exception {
        check(() -> {
            DeliveredLog log = newLog();
            LogWatch watch = shared(new LogWatch(log, Thread::new));
            LogWatch.Follower follower = shared(watch.follow(new Interest(SESSION, null, false, Long.MAX_VALUE, null)));
            log.append(FIRST);
            require(follower.await(START, LONG) != null, "the follower gets its value");
            together(() -> require(follower.await(LogPosition.atStartOf(2), LONG) == null, "the watch has ended"),
                    watch::close);
            end(watch, log);
        });
    }

    private static DeliveredLog newLog() {
        return new DeliveredLog(2, 1 << 20, new MemoryLearnerStore(StorageId.UNKNOWN), null, new LogSources() {},
                Erasures::new);
    }
}
