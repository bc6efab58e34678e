package io.synod;

import io.synod.internal.aggregate.WrittenKeys;
import io.synod.protocol.LogId;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The idempotency key of one call of an update or a command (rule T20). */
final class CallKey {

    private static final int ATTEMPTS_MAX = 10;
    private static final long PAUSE_MILLIS_MAX = 200;

    final String text;
    private final long nonce = UUID.randomUUID().getLeastSignificantBits();
    /** Whether the log has refused the key in this attempt. The application's function may throw the same exception. */
    private boolean isRefused;

    private CallKey(String text) {
        this.text = Log.checked(text);
    }

    /**
     * Makes a call, and makes it anew while its key is refused. A twin has then used the key, and the next read finds
     * its events, as soon as the learner that is read has them.
     */
    static <R> R run(@Nullable String text, Function<@Nullable CallKey, R> call) {
        for (int attempt = 1;; attempt++) {
            CallKey key = text == null ? null : new CallKey(text);
            try {
                return call.apply(key);
            } catch (SynodException e) {
                if (key == null || !key.isRefused || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
            try {
                TimeUnit.MILLISECONDS.sleep(attempt == 1 ? 0 : Math.min(1L << attempt, PAUSE_MILLIS_MAX));
            } catch (InterruptedException e) {
                throw interrupted();
            }
        }
    }

    /** Returns the append under this key, with the header by which a read of the streams finds it. */
    <T> Append<T> mark(Append<T> append, List<String> streams) {
        int index = append.indexIn(streams);
        if (index < 0) {
            throw new IllegalArgumentException("the append of a call with a key must have a value for " + streams);
        }
        return append.header(index, WrittenKeys.HEADER, WrittenKeys.header(text, index, nonce)).withKey(text);
    }

    /** Returns what the caller is told after an append under this key has failed. */
    Throwable explain(Throwable failure, boolean mayLackFirst) {
        isRefused = failure instanceof RefusedException refused
                && refused.reason() == RefusedException.Reason.KEY_OF_ANOTHER_VALUE;
        return isRefused && mayLackFirst ? new RepeatedCommandException(text, null) : failure;
    }

    /**
     * Asks the log about the key, since the first call's events may be erased, dropped, or before the part that was
     * read. The question is an append without values whose condition fails, so it does not use the key up (rules T3 and
     * T4). That condition would hold for streams that have never had a value, and no call has written to those.
     */
    <T> void requireUnused(Log<T> log, LogId in, List<String> streams) {
        LogStream<byte[]> view = log.withCodec(Codec.BYTES).matching(streams);
        if (view.readLast(1).isEmpty()) {
            History<byte[]> all = view.readRetained();
            if (all.isComplete() && !all.hasErased()) {
                return;
            }
        }
        Append<T> probe = Append.<T>empty().withKey(text);
        for (String stream : streams) {
            probe = probe.ifUnchanged(stream, Position.of(in, 1, 0));
        }
        try {
            var unused = log.append(probe).get();
        } catch (ExecutionException e) {
            SynodException why = e.getCause() instanceof SynodException told ? told : SynodException.of(e);
            if (!(why instanceof ConflictException || why instanceof LogGoneException
                    || why instanceof DeniedException)) {
                Update.<RuntimeException>rethrow(explain(why, true));
            }
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static SynodException interrupted() {
        Thread.currentThread().interrupt();
        return new UnknownOutcomeException("interrupted while finding out whether a call is a repeat");
    }
}
