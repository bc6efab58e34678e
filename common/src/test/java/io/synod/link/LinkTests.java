package io.synod.link;

import static io.synod.link.Wire.MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.Ballot;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogId;
import io.synod.protocol.codec.LinkFrames;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.Accepted;
import io.synod.protocol.message.Heartbeat;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.Submit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkTests {

    private static final long ROOM_BYTES = 64L << 20;
    private static final int CHUNK = LinkFrames.chunkBytes(Wire.DATAGRAM_BYTES);
    private static final Ballot BALLOT = new Ballot(1, 0, 1);

    private final Wire.End sender = new Wire.End(1, ROOM_BYTES);
    private final Wire.End receiver = new Wire.End(2, ROOM_BYTES);
    private final Wire there = new Wire(sender, receiver);
    private final Wire back = new Wire(receiver, sender);
    private final Random random = new Random(1);

    /** Begins shortly before the stamps of microseconds wrap around. */
    private long nowNanos = (1L << 31) * 1_000 - 50 * MILLIS;

    private long stepNanos = MILLIS / 2;
    private long instance;

    private Accept offer(int bytes) {
        byte[] batch = new byte[bytes];
        random.nextBytes(batch);
        Accept accept = new Accept(BALLOT, ++instance, Bytes.wrap(batch));
        assertThat(sender.link.offer(accept, nowNanos)).isTrue();
        return accept;
    }

    private void run(long millis) {
        for (long end = nowNanos + millis * MILLIS; nowNanos < end; nowNanos += stepNanos) {
            there.arrive(nowNanos);
            back.arrive(nowNanos);
            there.send(nowNanos);
            back.send(nowNanos);
        }
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.01, 0.1, 0.3})
    void messagesOfAnyLengthArriveOnceAndInOrderThroughLossAndReordering(double loss) {
        there.loses = _ -> random.nextDouble() < loss;
        back.loses = there.loses;
        there.delayNanos = () -> random.nextLong(MILLIS, 3 * MILLIS);
        back.delayNanos = there.delayNanos;
        List<Message> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            sent.add(offer(i < 60 ? CHUNK - 60 + i : random.nextInt(1 << random.nextInt(17))));
            run(random.nextInt(3));
        }
        run(10_000);

        assertThat(receiver.received).isEqualTo(sent);
        assertThat(receiver.pool.heldBytes()).isZero();
        assertThat(sender.link.transmitNanos()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void onlyTheLostFragmentsAreSentAgain() {
        there.loses = Set.of(3L, 4L, 200L)::contains;
        Accept large = offer(1 << 20);
        run(200);

        assertThat(receiver.received).containsExactly(large);
        assertThat(sender.repeatedBytes).isEqualTo(3L * CHUNK);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void aReceiverRestsOnlyWithinALongMessageOnALongPath(long delayMillis) {
        stepNanos = MILLIS / 10;
        there.delayNanos = () -> delayMillis * MILLIS;
        back.delayNanos = there.delayNanos;
        for (int i = 0; i < 2; i++) {
            offer(10);
            run(50);
        }
        offer(1 << 20);
        boolean rested = false;
        for (int millis = 0; millis < 1_000; millis++) {
            run(1);
            rested |= receiver.link.restNanos() > 0;
        }

        assertThat(receiver.received).hasSize(3);
        assertThat(rested).isEqualTo(delayMillis > 0);
        assertThat(receiver.link.restNanos()).isZero();
    }

    @Test
    void aProbeFindsTheLossOfTheLastFragment() {
        there.loses = number -> number == 2;
        offer(10);
        run(100);
        Accept last = offer(10);
        run(40);

        assertThat(receiver.received).endsWith(last).hasSize(2);
    }

    @Test
    void aLongRoundTripIsMeasuredAndThenNothingIsSentTwice() {
        there.delayNanos = () -> 150 * MILLIS;
        back.delayNanos = there.delayNanos;
        offer(10);
        run(1_000);
        long atFirst = sender.repeatedBytes;
        for (int i = 0; i < 20; i++) {
            offer(5_000);
            run(400);
        }

        assertThat(receiver.received).hasSize(21);
        assertThat(sender.link.timeoutNanos()).isBetween(300 * MILLIS, 330 * MILLIS);
        assertThat(sender.repeatedBytes).isEqualTo(atFirst);
    }

    @Test
    void aRepeatOfWhatIsStillOnItsWayIsLeftOutAndALaterOneIsNot() {
        Bytes entries = Bytes.wrap(new byte[100_000]);
        sender.link.offer(new Submit(new LogId(1), 1, entries), nowNanos);
        long sentNanos = nowNanos;
        run(1);
        assertThat(sender.link.carries(sentNanos, nowNanos)).isTrue();
        sender.link.offer(new Submit(new LogId(1), 2, entries), nowNanos);
        run(100);
        assertThat(sender.link.carries(sentNanos, nowNanos)).isFalse();
        sender.link.offer(new Submit(new LogId(1), 3, entries), nowNanos);
        run(100);

        assertThat(receiver.received).extracting(message -> ((Submit) message).attempt()).containsExactly(1L, 3L);
    }

    @Test
    void votesAndHeartbeatsAreNotQueued() {
        assertThat(sender.link.offer(new Accepted(BALLOT, 1, 0, null), nowNanos)).isFalse();
        assertThat(sender.link.offer(new Heartbeat(new LogId(1), BALLOT, 0), nowNanos)).isFalse();
    }

    @Test
    void whatASilentPeerDoesNotTakeIsGivenUpAndLaterMessagesPassIt() {
        there.loses = number -> number > 5;
        offer(100_000);
        run(3_000);
        assertThat(sender.givenUp).isEqualTo(1);
        assertThat(there.datagrams).as("a window, and then only probes").isLessThan(70);

        there.loses = _ -> false;
        Accept later = offer(100_000);
        run(100);

        assertThat(receiver.received).containsExactly(later);
        assertThat(receiver.dropped).isEqualTo(1);
        assertThat(receiver.pool.heldBytes()).isZero();
    }

    @Test
    void aReceiverThatForgotTheLinkPassesOverTheMessageWhoseBeginningItMissed() {
        offer(1 << 20);
        Accept second = offer(50_000);
        run(5);
        receiver.link.onRestart();
        run(200);

        assertThat(receiver.received).containsExactly(second);
    }

    @Test
    void aSenderThatForgotTheLinkContinuesAboveItsFormerNumbers() {
        Accept first = offer(100_000);
        run(100);
        sender.link = new Link(sender.pool, false);
        Accept second = offer(10);
        run(100);

        assertThat(receiver.received).containsExactly(first, second);
    }

    @Test
    void theWindowStaysBelowASmallReceiveBuffer() {
        receiver.bufferBytes = 212_992;
        there.delayNanos = () -> 0;
        back.delayNanos = () -> 0;
        offer(8 << 20);
        for (int i = 0; i < 1_000; i++, nowNanos += 10_000) {
            there.send(nowNanos);
            there.arrive(nowNanos);
            back.send(nowNanos);
            back.arrive(nowNanos);
        }

        assertThat(receiver.received).hasSize(1);
        assertThat(sender.link.windowBytes()).isBetween(100_000, 212_992);
    }

    @Test
    void aBurstThatIsNotPacedFitsASmallReceiveBuffer() {
        receiver.bufferBytes = 212_992;
        useShortPath();
        offer(8 << 20);

        run(200);

        assertThat(receiver.received).hasSize(1);
        assertThat(sender.link.windowBytes()).isBetween(100_000, 212_992);
    }

    @Test
    void aSteadyLoadOnAShortPathSoonNeedsFewAcknowledgements() {
        useShortPath();
        for (int i = 0; i < 500; i++) {
            offer(7_000);
            run(1);
        }

        assertThat(receiver.received).hasSize(500);
        assertThat(back.datagrams).isLessThan(50);
    }

    @Test
    void datagramsThatWereOvertakenDoNotLengthenTheTimeout() {
        there.delayNanos = () -> random.nextInt(20) == 0 ? 500 * MILLIS : MILLIS;
        back.delayNanos = there.delayNanos;
        for (int i = 0; i < 400; i++) {
            offer(3_000);
            run(5);

            assertThat(sender.link.timeoutNanos()).isLessThan(10 * MILLIS);
        }
    }

    @Test
    void anOvertakenFragmentWakesTheSenderNoSoonerThanInHalfAMillisecond() {
        stepNanos = MILLIS / 20;
        for (int i = 0; i < 5; i++) {
            offer(2 * CHUNK);
            run(50);
        }
        there.loses = Set.of(there.datagrams + 1)::contains;
        offer(4 * CHUNK);
        run(1);

        while (sender.repeatedBytes == 0) {
            assertThat(sender.link.transmitNanos()).isGreaterThanOrEqualTo(nowNanos - stepNanos + MILLIS / 2);
            there.arrive(nowNanos);
            back.arrive(nowNanos);
            there.send(nowNanos);
            back.send(nowNanos);
            nowNanos += stepNanos;
        }
    }

    @Test
    void anOvertakenFragmentIsNotLostWithinTheGranularityOfTimers() {
        stepNanos = MILLIS / 50;
        there.delayNanos = () -> MILLIS / 10;
        back.delayNanos = there.delayNanos;
        for (int i = 0; i < 5; i++) {
            offer(2 * CHUNK);
            run(50);
        }
        long late = there.datagrams + 1;
        there.delayNanos = () -> there.datagrams == late ? MILLIS / 2 : MILLIS / 10;
        offer(4 * CHUNK);
        run(50);

        assertThat(receiver.received).hasSize(6);
        assertThat(sender.repeatedBytes).isZero();
    }

    @Test
    void aFallBackCutsWaitingMessagesAgainAndRepeatsNoneThatMayHaveArrived() {
        back.loses = _ -> true;
        Accept arrived = offer(10);
        run(5);
        there.loses = _ -> true;
        Accept partlySent = offer(100_000);
        Accept waiting = offer(5_000);
        run(100);

        PathMtu path = sender.link.path();
        path.onSent(Wire.DATAGRAM_BYTES, false, nowNanos);
        for (int i = 0; i < 6; i++) {
            run(20);
            sender.link.probe(probe -> path.onResponse(probe.shortToken(), nowNanos), nowNanos);
        }
        there.garbles = datagram -> assertThat(datagram.position()).isLessThan(PathMtu.BASE_BYTES);
        there.loses = _ -> false;
        back.loses = there.loses;
        run(200);

        assertThat(receiver.received).containsExactly(arrived, partlySent, waiting);
    }

    @Test
    void onePauseHardlyLengthensTheTimeoutButALongerPathDoes() {
        offer(10);
        run(100);
        offer(10);
        there.send(nowNanos);
        nowNanos += 1_500 * MILLIS;
        // The receiver answers before a probe can bring it a newer timestamp.
        there.arrive(nowNanos);
        nowNanos += LinkReceiver.ACKNOWLEDGE_NANOS_MAX;
        back.send(nowNanos);
        run(100);
        assertThat(sender.link.timeoutNanos()).isBetween(20 * MILLIS, 100 * MILLIS);

        there.delayNanos = () -> 300 * MILLIS;
        for (int i = 0; i < 4; i++) {
            offer(10);
            run(400);
        }
        assertThat(sender.link.timeoutNanos()).isGreaterThan(300 * MILLIS);
    }

    private void useShortPath() {
        stepNanos = MILLIS / 10;
        there.delayNanos = () -> MILLIS / 5;
        back.delayNanos = there.delayNanos;
    }

    @Test
    void theQueueIsBoundedInBytes() {
        for (int i = 0; i < 5; i++) {
            offer(10 << 20);
        }

        assertThat(sender.givenUp).isEqualTo(1);
    }

    @Test
    void messagesThatWaitForAnEarlierOneNeverTakeItsRoom() {
        Wire.End small = new Wire.End(3, 30_000);
        Wire toSmall = new Wire(sender, small);
        Wire fromSmall = new Wire(small, sender);
        toSmall.loses = number -> number <= 8;
        List<Message> sent = Stream.<Message>generate(() -> offer(7_000)).limit(20).toList();
        for (int i = 0; i < 2_000; i++, nowNanos += MILLIS) {
            toSmall.send(nowNanos);
            toSmall.arrive(nowNanos);
            fromSmall.send(nowNanos);
            fromSmall.arrive(nowNanos);
            assertThat(small.pool.heldBytes()).isLessThanOrEqualTo(30_000);
        }

        assertThat(small.received).isEqualTo(sent);
    }

    /** A peer with the key may write anything, and must not be able to stop this node. */
    @Test
    void noFieldsOfAPeerMakeALinkThrowOrHoldMoreThanItsRoom() {
        there.garbles = datagram -> {
            if (random.nextInt(10) == 0) {
                datagram.put(random.nextInt(43, Math.min(70, datagram.position())), (byte) random.nextInt());
            }
        };
        back.garbles = there.garbles;
        for (int i = 0; i < 400; i++) {
            offer(random.nextInt(20_000));
            run(10);
            assertThat(receiver.pool.heldBytes()).isBetween(0L, ROOM_BYTES);
            if (i % 4 == 0) {
                receiver.link.onRestart();
                sender.link.giveUp();
            }
        }

        assertThat(receiver.received).isNotEmpty();
    }
}
