package io.synod.node.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.synod.protocol.Bytes;
import io.synod.protocol.Digest;
import io.synod.protocol.LogId;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.submission.StreamCalls;
import io.synod.submission.outcome.ValueOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a service does about old keys when learners fail. */
class OldKeysTests {

    private static final LogId LOG = new LogId(7);
    private static final Bytes KEY = Bytes.ofUtf8("k");
    private static final Bytes VALUE = Bytes.ofUtf8("paid");
    private static final KeyFindings FOUND = KeyFindings.read(new KeyFindings(LOG, KeyFindings.State.SEARCHED,
            Map.of(Digest.of(KEY), new KeyOriginal(5, 1, Digest.of(VALUE)))).toBytes());

    private final StreamCalls own = mock(StreamCalls.InThisProcess.class);
    private final StreamCalls other = mock(StreamCalls.class);
    private final OldKeys keys = new OldKeys(() -> List.of(other, own), () -> false, 0);

    private @Nullable ValueOutcome retry() throws InterruptedException {
        return keys.outcomeOf(KEY, () -> VALUE);
    }

    @Test
    void anotherLearnerStandsInForOneThatIsBehindAndWithoutAnyNothingIsSubmitted() throws Exception {
        when(own.findKeys(any())).thenReturn(KeyFindings.none(LOG, KeyFindings.State.BEHIND));
        when(other.findKeys(any())).thenReturn(FOUND).thenThrow(new IOException("it is down"));

        assertThat(retry()).isEqualTo(new ValueOutcome.Decided(LOG, 5, 1));
        assertThat(retry()).isInstanceOf(ValueOutcome.Refused.class).asString().contains("NOT_SENT", "it is down");
    }

    @Test
    void valuesGoOnOnceNoLearnerKeepsAnIndex() throws Exception {
        KeyFindings none = KeyFindings.none(LOG, KeyFindings.State.NO_INDEX);
        when(own.findKeys(any())).thenReturn(none);
        when(other.findKeys(any())).thenReturn(FOUND, none);

        assertThat(retry()).isNotNull();
        assertThat(retry()).isNull();
    }

    @Test
    void aServiceThatHasNeverReachedALearnerWaitsAndThenSubmitsNothing() throws Exception {
        IOException down = new IOException("it cannot be reached");
        when(own.findKeys(any())).thenThrow(new StreamCalls.NotReadyException("no quorum"));
        when(other.findKeys(any())).thenThrow(down, down).thenReturn(FOUND);

        assertThat(retry()).asString().contains("NOT_SENT", "it cannot be reached");
        OldKeys patient = new OldKeys(() -> List.of(other, own), () -> false, TimeUnit.MINUTES.toNanos(1));
        assertThat(patient.outcomeOf(KEY, () -> VALUE)).isEqualTo(new ValueOutcome.Decided(LOG, 5, 1));
    }

    @Test
    void onlyALastingLackOfHttpToARunningLearnerEndsTheWaitAndNeverAKnownNeed() {
        long grace = LookupNeed.HTTP_GRACE_NANOS;
        LookupNeed need = new LookupNeed();
        need.onNoAnswer(true, 0);
        need.onNoAnswer(false, grace);
        need.onNoAnswer(true, 2 * grace);
        need.onNoAnswer(true, 3 * grace - 1);
        assertThat(need.state()).isEqualTo(LookupNeed.State.UNKNOWN);
        need.onNoAnswer(true, 3 * grace);
        need.onNoAnswer(false, 4 * grace);
        assertThat(need.state()).isEqualTo(LookupNeed.State.NONE);

        need.onAnswer(true);
        need.onNoAnswer(true, 5 * grace);
        need.onNoAnswer(true, 9 * grace);
        assertThat(need.state()).isEqualTo(LookupNeed.State.NEEDED);
    }
}
