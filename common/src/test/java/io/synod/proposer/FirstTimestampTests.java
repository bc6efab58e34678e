package io.synod.proposer;

import static io.synod.proposer.ProposerRig.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.proposer.setup.ProposerRules;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.Levels;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.ClockReading;
import io.synod.role.Effects;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Rule C2: a leader that has just started waits for the log's time before it proposes values, but not for long. */
class FirstTimestampTests {

    private static final long TRUE_MILLIS = 1_800_000_000_000L;
    private static final long YEAR = TimeUnit.DAYS.toMillis(365);

    /** Returns a leader with a submitted value. It has heard two of three clocks, and one of the two is wrong. */
    private static ProposerRig leaderInDoubt(ProposerRules rules) {
        return leaderInDoubt(rules, Levels.TIMESTAMPS);
    }

    private static ProposerRig leaderInDoubt(ProposerRules rules, int level) {
        ProposerRig rig = leaderWithoutReadings(rules, level);
        read(rig, 0, YEAR);
        read(rig, 1, 0);
        rig.submit(1, ProposerRig.block(1, 1));
        pass(rig, 1);
        return rig;
    }

    private static ProposerRig leaderWithoutReadings(ProposerRules rules, int level) {
        ProposerSettings settings = ProposerRig.three();
        ProposerRig rig = new ProposerRig(settings, new Proposer(settings, 99, ProposerRig.random(1), rules));
        Membership members = Membership.configured(level, settings.layout(), settings.quorums(), 1);
        rig.proposer.onMemberships(Memberships.configured(ProposerRig.LOG, members), rig.now, new Effects());
        rig.lead();
        return rig;
    }

    private static void read(ProposerRig rig, int acceptor, long errorMillis) {
        rig.acceptorSays(acceptor, new ClockReading(trueMillis(rig) + errorMillis));
    }

    private static long trueMillis(ProposerRig rig) {
        return TRUE_MILLIS + rig.now / MILLI;
    }

    /** Lets beacons arrive, so that the proposer keeps leading. The two clocks go on disagreeing. */
    private static void pass(ProposerRig rig, int beacons) {
        Ballot ballot = rig.ballot();
        for (int i = 0; i < beacons; i++) {
            rig.beacons(ballot, 0);
            read(rig, 0, YEAR);
            read(rig, 1, 0);
            rig.pass(50 * MILLI);
        }
    }

    private static List<Long> timestamps(ProposerRig rig) {
        return rig.accepts(1).stream().map(accept -> LogEntry.Timestamp.stampOf(accept.value())).distinct()
                .toList();
    }

    @Test
    void theFirstValueWaitsForTheReadingThatSettlesTheTime() {
        ProposerRig rig = leaderInDoubt(new ProposerRules());
        assertThat(timestamps(rig)).isEmpty();

        read(rig, 2, 0);
        rig.round();

        assertThat(timestamps(rig)).containsExactly(trueMillis(rig));
    }

    @Test
    void aReadingThatComesBeforeItsAcceptorsBeaconBeginsTheWait() {
        ProposerRig rig = leaderWithoutReadings(new ProposerRules(), Levels.BOUND);
        // The acceptor has restarted, and has not yet said of which log it is.
        rig.say(ProposerRig.three().layout().acceptor(0), 2, new ClockReading(trueMillis(rig) + YEAR));
        rig.submit(1, ProposerRig.block(1, 1));
        rig.round();
        assertThat(timestamps(rig)).isEmpty();

        read(rig, 1, 0);
        read(rig, 2, 0);
        rig.round();

        assertThat(timestamps(rig)).containsExactly(trueMillis(rig));
    }

    @Test
    void readingsThatNeverCountDelayValuesForOnlyASecond() {
        ProposerRig rig = leaderWithoutReadings(new ProposerRules(), Levels.BOUND);
        rig.submit(1, ProposerRig.block(1, 1));
        for (int i = 0; i < 20; i++) {
            assertThat(timestamps(rig)).isEmpty();
            rig.beacons(rig.ballot(), 0);
            rig.say(ProposerRig.three().layout().acceptor(0), 2, new ClockReading(trueMillis(rig)));
            rig.pass(50 * MILLI);
        }

        assertThat(timestamps(rig)).containsExactly(LogEntry.Timestamp.UNKNOWN);
    }

    @Test
    void clocksThatKeepDisagreeingDelayValuesForASecondAndGiveThemNoTime() {
        ProposerRig rig = leaderInDoubt(new ProposerRules());
        pass(rig, 18);
        assertThat(timestamps(rig)).isEmpty();

        pass(rig, 1);

        assertThat(timestamps(rig)).containsExactly(LogEntry.Timestamp.NONE);
    }

    @Test
    void atLevelFourSuchValuesAreMarkedAndStillHaveNoTime() {
        ProposerRig rig = leaderInDoubt(new ProposerRules(), Levels.BOUND);

        pass(rig, 19);

        assertThat(timestamps(rig)).containsExactly(LogEntry.Timestamp.UNKNOWN);
        assertThat(LogEntry.Timestamp.of(rig.accepts(1).getFirst().value())).isEqualTo(LogEntry.Timestamp.NONE);
    }

    @Test
    void aMutantThatDoesNotWaitIsSeen() {
        ProposerRig rig = leaderInDoubt(new ProposerRules() {
            @Override
            public boolean waitsForTime(long awaitedUntilNanos, long nowNanos) {
                return false;
            }
        });

        assertThat(timestamps(rig)).containsExactly(LogEntry.Timestamp.NONE);
    }
}
