package io.synod.simulation.check;

import io.synod.protocol.Bytes;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.LabeledValue;
import io.synod.protocol.stream.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that was submitted, and its outcome. Checks that only submitted values are delivered, each at most once
 * and a session's in the order of submission, and that each outcome that a user is given is true (rules S8 and S9). Of
 * the values under an idempotency key one is delivered, and all who submitted it are given the same outcome.
 */
public final class SubmittedValues {

    /** Where a value was delivered. */
    public record Position(long instance, int index) {

        /** The index if a client does not know how many values of others the instance delivers before its own. */
        public static final int INDEX_UNKNOWN = -1;

        boolean matches(@Nullable Position other) {
            return other != null
                    && instance == other.instance
                    && (index == INDEX_UNKNOWN || index == other.index);
        }
    }

    /** A delivery under a key. */
    private static final class Keyed {
        private final Submission submission;
        private final Position at;
        /** What was submitted from this serial on met only logs without it. */
        private long lostFrom = Long.MAX_VALUE;

        Keyed(Submission submission, Position at) {
            this.submission = submission;
            this.at = at;
        }

        boolean isOf(Bytes value) {
            return submission.value().equals(value);
        }

        @Override
        public String toString() {
            return submission + " at " + at;
        }
    }

    /** An idempotency key, and what was delivered under it. */
    private static final class Key {
        private final Bytes name;
        private final List<Keyed> delivered = new ArrayList<>();

        Key(Bytes name) {
            this.name = name;
        }

        private Stream<Keyed> metBy(Submission submission) {
            return delivered.stream().filter(it -> submission.serial < it.lostFrom);
        }

        boolean delivered(Submission submission, Position told) {
            return metBy(submission).anyMatch(it -> it.isOf(submission.value()) && told.matches(it.at));
        }

        boolean deliveredAnother(Submission submission) {
            return metBy(submission).anyMatch(it -> !it.isOf(submission.value()));
        }

        /** What the log has under it last; null for nothing. */
        @Nullable
        Keyed newest() {
            return delivered.stream().filter(it -> it.lostFrom == Long.MAX_VALUE).reduce((_, later) -> later)
                    .orElse(null);
        }
    }

    /**
     * What a value's bytes follow from. The bytes themselves are not kept, since a run may submit gigabytes that are
     * refused.
     */
    private record Recipe(long serial, int user, int length, List<String> streams) {

        Bytes bytes() {
            byte[] value = new byte[length];
            for (int i = 0; i < length; i++) {
                value[i] = i < 8 ? (byte) (serial >>> (56 - 8 * i)) : (byte) (serial + user + i);
            }
            return new Labels(streams, Map.of()).attachTo(Bytes.wrap(value));
        }
    }

    /** A submitted value and what is known of it. */
    public static final class Submission {
        private final long serial;
        private final int user;
        private final Recipe recipe;
        private final @Nullable Key key;
        private final long submittedNanos;
        private @Nullable Position delivered;
        /** Where former logs had it. */
        private final List<Position> lost = new ArrayList<>(0);
        private Outcome outcome = Outcome.OPEN;

        private Submission(long serial, int user, Recipe recipe, @Nullable Key key, long submittedNanos) {
            this.serial = serial;
            this.user = user;
            this.recipe = recipe;
            this.key = key;
            this.submittedNanos = submittedNanos;
        }

        public Bytes value() {
            return recipe.bytes();
        }

        /** The idempotency key; null if it has none. */
        public @Nullable Bytes key() {
            return key == null ? null : key.name;
        }

        public Outcome outcome() {
            return outcome;
        }

        public long submittedNanos() {
            return submittedNanos;
        }

        @Override
        public String toString() {
            return "value " + serial + " of user " + user + " (" + value() + ", " + outcome + ", "
                    + (delivered == null ? "not delivered" : "delivered at " + delivered) + ")";
        }
    }

    /** What a user knows of a value. */
    public enum Outcome {
        OPEN,
        DECIDED,
        REFUSED,
        UNKNOWN,
        /** The client crashed, so no outcome will come. */
        LOST
    }

    private final Checks checks;
    private final List<Submission> submissions = new ArrayList<>();
    private final Map<SessionId, Long> lastSerials = new HashMap<>();
    private final List<Submission> keyed = new ArrayList<>();
    private long deliveredCount;

    public SubmittedValues(Checks checks) {
        this.checks = checks;
    }

    public List<Submission> all() {
        return submissions;
    }

    /** How many values were delivered. */
    public long delivered() {
        return deliveredCount;
    }

    /** Makes a value of at least 16 bytes that no other equals, and notes that a user submits it. */
    public Submission submit(int user, int bytes, List<String> streams, long nowNanos) {
        return add(new Submission(submissions.size(), user, newValue(user, bytes, streams), null, nowNanos));
    }

    /** The same with an idempotency key that no other has. */
    public Submission submitUnderNewKey(int user, int bytes, List<String> streams, long nowNanos) {
        Key key = new Key(Bytes.ofUtf8("key-" + submissions.size()));
        return addKeyed(new Submission(submissions.size(), user, newValue(user, bytes, streams), key, nowNanos));
    }

    /** The same under the key of another value. */
    public Submission submitUnderKeyOf(Submission other, int user, int bytes, long nowNanos) {
        return addKeyed(
                new Submission(submissions.size(), user, newValue(user, bytes, List.of()), other.key, nowNanos));
    }

    /** Notes that a user submits a value again under its key. */
    public Submission submitAgain(Submission before, int user, long nowNanos) {
        return add(new Submission(submissions.size(), user, before.recipe, before.key, nowNanos));
    }

    /** The values under keys that were submitted last, at most {@code max}. */
    public List<Submission> lastKeyed(int max) {
        return keyed.subList(Math.max(0, keyed.size() - max), keyed.size());
    }

    private Submission addKeyed(Submission submission) {
        keyed.add(submission);
        return add(submission);
    }

    private Submission add(Submission submission) {
        submissions.add(submission);
        return submission;
    }

    private Recipe newValue(int user, int bytes, List<String> streams) {
        return new Recipe(submissions.size(), user, bytes, streams);
    }

    /**
     * Notes that the log delivers a value.
     *
     * @param keysRememberedSince a key of a value delivered in this instance or since must be remembered
     */
    public void delivered(SessionId session, Bytes value, Position position, long keysRememberedSince) {
        long serial = serial(value);
        checks.that(
                serial >= 0 && serial < submissions.size() && submissions.get((int) serial).value().equals(value),
                "S8",
                "%s delivers a value that nobody submitted",
                position);
        Submission submission = submissions.get((int) serial);
        deliveredCount++;
        if (submission.key != null) {
            deliveredUnder(submission.key, submission, position, keysRememberedSince);
            return;
        }
        checks.that(submission.delivered == null, "S8", "%s is delivered again at %s", submission, position);
        submission.delivered = position;
        checks.that(
                submission.outcome != Outcome.REFUSED, "S8", "%s was refused, but delivered", submission);
        Long last = lastSerials.put(session, serial);
        checks.that(
                last == null || last < serial, "S8", "session %s delivers %s after %d", session, submission, last);
    }

    /**
     * Another log continues after an instance: what was delivered later was not, though users may have been told so.
     */
    void continueAfter(long last) {
        lastSerials.clear();
        for (Submission submission : submissions) {
            Position at = submission.delivered;
            if (at != null && at.instance() > last) {
                submission.lost.add(at);
                submission.delivered = null;
            }
            if (submission.key != null) {
                submission.key.delivered.stream()
                        .filter(it -> it.at.instance() > last && it.lostFrom == Long.MAX_VALUE)
                        .forEach(it -> it.lostFrom = submissions.size());
            }
        }
    }

    /** Notes that the log that another one continues had delivered a value, one after the other. */
    void deliveredBefore(SessionId session, Bytes value) {
        Submission submission = submissions.get((int) serial(value));
        if (submission.key == null) {
            lastSerials.put(session, submission.serial);
        }
    }

    private static long serial(Bytes submitted) {
        LabeledValue labeled = LabeledValue.of(submitted);
        Bytes value = labeled == null ? submitted : labeled.value();
        return value.length() < 8 ? -1 : ((long) value.intAt(0) << 32) | (value.intAt(4) & 0xFFFF_FFFFL);
    }

    private void deliveredUnder(Key key, Submission submission, Position position, long keysRememberedSince) {
        Keyed before = key.newest();
        checks.that(
                before == null || before.at.instance() < keysRememberedSince,
                "S8",
                "%s is delivered at %s, though under the same key there was %s",
                submission,
                position,
                before);
        key.delivered.add(new Keyed(submission, position));
    }

    /** Notes that a user was told that a value is decided. */
    public void decided(Submission submission, Position position) {
        settle(submission, Outcome.DECIDED);
        checks.that(
                submission.key == null
                        ? position.matches(submission.delivered) || submission.lost.stream().anyMatch(position::matches)
                        : submission.key.delivered(submission, position),
                "S9",
                "a user was told that %s was delivered at %s",
                submission,
                position);
    }

    /** Notes that a user was told that the key of a value stands for another. */
    public void refusedForItsKey(Submission submission) {
        settle(submission, Outcome.REFUSED);
        checks.that(
                submission.key != null && submission.key.deliveredAnother(submission),
                "S9",
                "a user was told that another value than %s was delivered under its key",
                submission);
    }

    /** Notes that a user was told that this submission of a value certainly failed; under a key another may succeed. */
    public void refused(Submission submission) {
        settle(submission, Outcome.REFUSED);
        checks.that(submission.delivered == null && submission.lost.isEmpty(), "S8", "%s was refused, but delivered",
                submission);
    }

    /** Notes that a user was told that the outcome of a value is unknown. */
    public void unknown(Submission submission) {
        settle(submission, Outcome.UNKNOWN);
    }

    /** Notes that the client crashed before there was an outcome. */
    public void lost(Submission submission) {
        settle(submission, Outcome.LOST);
    }

    private void settle(Submission submission, Outcome outcome) {
        checks.that(
                submission.outcome == Outcome.OPEN, "S9", "a second outcome of %s: %s", submission, outcome);
        submission.outcome = outcome;
    }
}
