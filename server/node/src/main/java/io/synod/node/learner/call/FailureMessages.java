package io.synod.node.learner.call;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.synod.cluster.key.HttpToken;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.PositionGoneException;
import io.synod.node.learner.peer.FailureMessage;
import io.synod.node.learner.record.RecordDamagedException;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Bytes;
import io.synod.protocol.LogPosition;
import io.synod.protocol.SessionId;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.LabeledValue;
import io.synod.response.ConsumerFailure;
import io.synod.response.ConsumerOwnership;
import io.synod.response.ConsumerStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the newest messages of consumers' errors in memory, and puts them into answers. A message may quote a value, so
 * each erasure voids all earlier messages (rule W7). No method waits for another learner. Thread-safe.
 */
public final class FailureMessages {

    /** A longer message is cut after so many code points. */
    public static final int LENGTH_MAX = 500;
    static final int HELD_MAX = 2_000;
    private static final Pattern LIBRARY_ERROR = Pattern.compile("io\\.synod\\.\\w+");

    private final DeliveredLog log;
    private final Runnable onDemand;
    private final AtomicBoolean hasDemand = new AtomicBoolean();
    @GuardedBy("this")
    private final Map<String, FailureMessage> held = new LinkedHashMap<>();
    @GuardedBy("this")
    private long erasure;

    /** @param onDemand has the other learners asked for their messages, and returns at once */
    public FailureMessages(DeliveredLog log, Runnable onDemand) {
        this.log = log;
        this.onDemand = onDemand;
    }

    private void demand() {
        hasDemand.set(true);
        onDemand.run();
    }

    /** Returns whether the other learners' messages were wanted since the last call. */
    public boolean takeDemand() {
        return hasDemand.getAndSet(false);
    }

    /**
     * Keeps the message of a fault, if the log has taken that fault.
     *
     * @param answer the answer to the call that has reported the fault, with all its parked values
     */
    public void report(ConsumerOwnership answer, ConsumerFault fault, String message) {
        // The instance is read first, so an erasure that the check of the value misses still voids the message.
        long instance = log.last();
        ConsumerFailure failure = answer.failure();
        String position = fault.position().isNowhere() ? null : fault.position().toString();
        if (message.isEmpty() || failure == null || !Objects.equals(failure.position(), position)
                || !fault.error().equals(Objects.toString(failure.error(), "")) || mayQuoteErased(answer, fault)) {
            return;
        }
        String text = message.codePointCount(0, message.length()) <= LENGTH_MAX ? message
                : message.substring(0, message.offsetByCodePoints(0, LENGTH_MAX)) + "...";
        // Half of a surrogate pair cannot be written as JSON in UTF-8.
        String whole = text.replaceAll("\\p{Cs}", "?");
        Stream<String> ofParked = answer.parked().stream().filter(one -> one.position().equals(position))
                .map(one -> keyOf(answer.name(), one));
        keep(Stream.concat(Stream.of(keyOf(answer.name(), failure)), ofParked)
                .map(key -> new FailureMessage(key, instance, whole)).toList());
    }

    /** An owner repeats its message with each renewal, and would so bring back what an erasure has removed. */
    private boolean mayQuoteErased(ConsumerOwnership consumer, ConsumerFault fault) {
        if (!fault.position().isNowhere()) {
            return mayBeErased(fault.position());
        }
        // A batch names no value, and may hold any that the consumer has not passed. The library's own exceptions
        // quote none, and tell an operator what to do.
        LogPosition next = consumer.position() == null ? null : LogPosition.parse(consumer.position());
        return !LIBRARY_ERROR.matcher(fault.error()).matches()
                && log.erasures().hasAnyFrom(next == null ? 1 : next.instance());
    }

    private boolean mayBeErased(LogPosition position) {
        if (!log.erasures().hasAnyFrom(position.instance())) {
            return false;
        }
        List<LogPosition> intact = new ArrayList<>();
        try {
            var unused = log.read(position, 1, 1, new DeliveredLog.ValueConsumer() {
                @Override
                public void accept(long instance, int index, SessionId session, long number, Bytes value) {
                    intact.add(new LogPosition(instance, index));
                }

                @Override
                public void acceptLabeled(long instance, int index, SessionId session, long number,
                        LabeledValue value) {
                    if (!value.isErased()) {
                        intact.add(new LogPosition(instance, index));
                    }
                }
            });
        } catch (PositionGoneException | RecordDamagedException | ProblemException e) {
            return true;
        }
        return !intact.contains(position);
    }

    /** Keeps those messages that no erasure has voided. */
    public synchronized void keep(List<FailureMessage> messages) {
        dropErased();
        for (FailureMessage one : messages) {
            if (one.instance() >= erasure) {
                held.merge(one.failure(), one, (former, next) -> next.instance() >= former.instance() ? next : former);
            }
        }
        if (held.size() > HELD_MAX) {
            held.values().stream().sorted(Comparator.comparingLong(FailureMessage::instance))
                    .limit(held.size() - HELD_MAX).map(FailureMessage::failure).toList().forEach(held::remove);
        }
    }

    @GuardedBy("this")
    private void dropErased() {
        long newest = log.erasures().newest();
        if (erasure != newest) {
            erasure = newest;
            held.values().removeIf(one -> one.instance() < newest);
        }
    }

    /** Returns all messages, for another learner. */
    public synchronized List<FailureMessage> held() {
        dropErased();
        return List.copyOf(held.values());
    }

    private synchronized @Nullable String textOf(String key) {
        dropErased();
        FailureMessage message = held.get(key);
        return message == null ? null : message.text();
    }

    /**
     * Adds the messages to a listing. Those that only other learners hold are fetched for the next listing.
     *
     * @param mayRead says whether the caller may read a stream; the empty name stands for the whole log
     */
    public List<ConsumerStatus> shown(List<ConsumerStatus> consumers, Predicate<String> mayRead) {
        if (consumers.stream().anyMatch(one -> mayBeElsewhere(one.name(), one.failure()))) {
            demand();
        }
        return consumers.stream().map(one -> one.with(shown(one.name(), one.failure(), mayRead))).toList();
    }

    /** As {@link #shown(List, Predicate)}, for one consumer. It fetches nothing, since owners call so often. */
    public ConsumerOwnership shown(ConsumerOwnership consumer, Predicate<String> mayRead) {
        return consumer.with(shown(consumer.name(), consumer.failure(), mayRead), consumer.parked().stream()
                .map(one -> mayRead.test(Objects.toString(one.stream(), ""))
                        ? one.with(one.stream(), textOf(keyOf(consumer.name(), one))) : one.with(null, null))
                .toList());
    }

    private @Nullable ConsumerFailure shown(String consumer, @Nullable ConsumerFailure failure,
            Predicate<String> mayRead) {
        if (failure == null) {
            return null;
        }
        if (!mayRead.test(Objects.toString(failure.stream(), ""))) {
            return failure.with(null, null);
        }
        // The message of a batch may quote values of other streams than the one that is named.
        boolean isShown = failure.position() != null || mayRead.test("");
        return failure.with(failure.stream(), isShown ? textOf(keyOf(consumer, failure)) : null);
    }

    /** Begins to fetch the messages of a consumer that other learners may hold. */
    public void refresh(ConsumerOwnership consumer) {
        if (mayBeElsewhere(consumer.name(), consumer.failure()) || !consumer.parked().isEmpty()) {
            demand();
        }
    }

    /** While a failure stands, each attempt may have another message. */
    private boolean mayBeElsewhere(String consumer, @Nullable ConsumerFailure failure) {
        return failure != null && (failure.stuck() || textOf(keyOf(consumer, failure)) == null);
    }

    private static String keyOf(String consumer, ConsumerFailure failure) {
        return digestOf(consumer, failure.position(), failure.stream(), failure.error(), failure.since());
    }

    private static String keyOf(String consumer, ConsumerOwnership.ParkedValue parked) {
        return digestOf(consumer, parked.position(), parked.stream(), parked.error(), parked.parkedAt());
    }

    /** The digest is cryptographic, so a caller cannot make up a failure that gets another consumer's message. */
    private static String digestOf(@Nullable String... parts) {
        return Base64.getEncoder().encodeToString(HttpToken.hashOf(
                Arrays.stream(parts).map(part -> Objects.toString(part, "")).collect(Collectors.joining("\n"))));
    }
}
