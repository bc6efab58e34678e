package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.synod.node.learner.index.KeyIndex;
import io.synod.node.learner.log.ClusterLog;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Digest;
import io.synod.protocol.SessionLimits;
import io.synod.protocol.stream.KeyFindings;
import io.synod.protocol.stream.KeyOriginal;
import io.synod.response.ProblemType;
import io.synod.runtime.thread.Scheduler;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** U6: a key counts as new only if the log still knows all keys, or a current index has been searched. */
class KeyLookupTests {

    private static final Digest KEY = new Digest(1, 2);
    private static final List<Digest> KEYS = List.of(KEY);
    private static final Map<Digest, KeyOriginal> FOUND = Map.of(KEY, new KeyOriginal(3, 0, KEY));
    private static final SessionLimits LIMITS = SessionLimits.DEFAULT;

    private final DeliveredLog log = mock();
    private final KeyIndex index = mock();
    private final ReadIndexes readIndexes = mock();
    private final Scheduler scheduler = mock();
    private final KeyLookup lookup = new KeyLookup(log, index, readIndexes, true, scheduler);

    /** The index has reached instance 9, where the log ends. */
    @BeforeEach
    void fillIndex() {
        when(log.last()).thenReturn(9L);
        when(index.find(eq(KEYS), anyLong(), any())).then(call -> call.<Long>getArgument(1) <= 9 ? FOUND : null);
    }

    @Test
    void theIndexIsBegunAndNeededLongBeforeTheLogForgetsAKey() {
        lookup.onState(1, 0, LIMITS);
        lookup.onState(2, LIMITS.keysMax() / 4, LIMITS);
        verify(index).onKeyless(1);
        verify(index, never()).start();
        lookup.onState(3, LIMITS.keysMax() / 2, LIMITS);
        verify(index).start();
        assertThat(lookup.isNeeded()).isFalse();

        lookup.onState(4, LIMITS.keysMax() / 2 + 1, LIMITS);
        assertThat(lookup.isNeeded()).isTrue();
        lookup.onState(LIMITS.expiryInstances() / 2 + 1, 1, LIMITS);
        assertThat(lookup.isNeeded()).isTrue();
    }

    @Test
    void aLearnerCatchesUpBeforeItCallsTheIndexNeedless() throws InterruptedException {
        when(readIndexes.await(anyLong())).then(_ -> {
            lookup.onState(9, LIMITS.keysMax(), LIMITS);
            return null;
        });

        assertThat(lookup.find(KEYS).originals()).isEqualTo(FOUND);
    }

    @Test
    void aLearnerThatIsCutOffDoesNotCallTheIndexNeedless() throws InterruptedException {
        assertThat(lookup.find(KEYS).state()).isEqualTo(KeyFindings.State.NEEDLESS);
        when(readIndexes.await(anyLong())).thenThrow(ProblemException.unavailable(ProblemType.NO_QUORUM, "cut off"));
        assertThat(lookup.find(KEYS).state()).isEqualTo(KeyFindings.State.NEEDLESS);

        when(scheduler.nanoTime()).thenReturn(1 + KeyFindings.FRESH_NANOS);
        assertThatThrownBy(() -> lookup.find(KEYS)).isInstanceOf(ProblemException.class);
    }

    @Test
    void anIndexIsBelievedOnlyWhileTheEndOfTheLogIsKnown() throws InterruptedException {
        when(scheduler.nanoTime()).thenReturn(1L);
        assertThat(lookup.findIfCurrent(KEYS)).isNull();
        assertThat(lookup.awaitAndFind(KEYS)).isEqualTo(FOUND);
        when(scheduler.nanoTime()).thenReturn(1 + KeyFindings.FRESH_NANOS);
        assertThat(lookup.findIfCurrent(KEYS)).isEqualTo(FOUND);

        when(scheduler.nanoTime()).thenReturn(2 + KeyFindings.FRESH_NANOS);
        when(readIndexes.await(anyLong())).thenThrow(ProblemException.unavailable(ProblemType.NO_QUORUM, "cut off"));
        lookup.onState(9, LIMITS.keysMax(), LIMITS);
        assertThat(lookup.find(KEYS).state()).isEqualTo(KeyFindings.State.BEHIND);
    }

    @Test
    void anIndexThatLagsIsNotBelieved() throws InterruptedException {
        when(log.last()).thenReturn(10L);

        assertThat(lookup.awaitAndFind(KEYS)).isNull();
    }

    @Test
    void aLearnerInMemoryLeavesTheAnswerToAMemberThatKeepsMore() throws InterruptedException {
        ClusterLog cluster = mock();
        when(log.cluster()).thenReturn(cluster);
        when(log.first()).thenReturn(5L);
        when(cluster.first()).thenReturn(5L, 1L);
        KeyLookup inMemory = new KeyLookup(log, index, readIndexes, false, scheduler);
        inMemory.onState(9, LIMITS.keysMax(), LIMITS);

        assertThat(inMemory.find(KEYS).originals()).isEqualTo(FOUND);
        assertThatThrownBy(() -> inMemory.find(KEYS)).hasMessageContaining("another member may keep older keys");
    }
}
