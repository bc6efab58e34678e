package io.synod.health;

import io.synod.protocol.RoleType;
import io.synod.response.ConsumerStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Says which consumers need attention, for the verdict, for the order of a learner's summary, and for the metrics. */
public final class ConsumerHealth {

    /** A consumer is late if so many values wait for it, or if those take so much of a learner's retention. */
    private static final long VALUES_MAX = 100_000;
    private static final int PERCENT_MAX = 50;

    private ConsumerHealth() {}

    static boolean isLate(long valuesBehind, long retentionPercent) {
        return valuesBehind >= VALUES_MAX || retentionPercent >= PERCENT_MAX;
    }

    /** Returns whether a consumer's handler fails or hangs, or its owner has vanished while values wait. */
    public static boolean isStuck(ConsumerStatus consumer) {
        return isStuck(String.valueOf(consumer.state()), Objects.requireNonNullElse(consumer.valuesBehind(), -1L));
    }

    private static boolean isStuck(String state, long valuesBehind) {
        return state.equals("STUCK") || state.equals("HUNG") || state.equals("ABANDONED") && valuesBehind != 0;
    }

    /** Ranks a consumer as the verdict does. So a short list of the highest ranks has the one that a verdict names. */
    public static int urgency(ConsumerStatus consumer) {
        if (isStuck(consumer)) {
            return 3;
        }
        long behind = Objects.requireNonNullElse(consumer.valuesBehind(), -1L);
        if (isLate(behind, Math.round(100 * consumer.retentionUsed()))) {
            return 2;
        }
        return consumer.parked() == null ? 0 : 1;
    }

    /** Describes the first stuck consumer in sentences; empty if none is stuck. It never quotes an error's message. */
    static String stuck(ClusterReport cluster) {
        List<ServiceView> stuck = consumersOf(cluster)
                .filter(one -> isStuck(one.text("/state"), one.number("/valuesBehind", -1))).toList();
        if (stuck.isEmpty()) {
            return "";
        }
        ServiceView first = stuck.getFirst();
        String place = phrase(" at ", first.text("/failure/position"));
        String what = switch (first.text("/state")) {
            case "ABANDONED" -> " has lost its owner, and nobody has taken over. Start its application";
            case "HUNG" -> " hangs" + place + ownerOf(first);
            default -> " fails" + place + phrase(" with ", first.text("/failure/error")) + ownerOf(first);
        };
        return ServiceReport.quoted(first.text("/name")) + what
                + (stuck.size() > 1 ? ". 'synod consumers' lists more that are stuck." : ". See 'synod consumers'.");
    }

    /** Describes the first consumer that has parked values; empty if none has. */
    static String parked(ClusterReport cluster) {
        return consumersOf(cluster).filter(one -> one.number("/parked", 0) > 0).findFirst()
                .map(one -> ServiceReport.quoted(one.text("/name")) + " has left " + one.text("/parked")
                        + " of its values unhandled. See 'synod consumers show', and then 'retry' or 'skip'.")
                .orElse("");
    }

    private static String ownerOf(ServiceView consumer) {
        String owner = consumer.text("/owner");
        return owner.isEmpty() ? ", and has no owner" : "; its owner is " + ServiceReport.quoted(owner);
    }

    private static String phrase(String words, String text) {
        return text.isEmpty() ? "" : words + ServiceReport.printable(text);
    }

    /** A learner that lags sees no renewals and no recoveries, so only the most advanced one counts. */
    private static Stream<ServiceView> consumersOf(ClusterReport cluster) {
        ServiceView view = cluster.with(RoleType.LEARNER).stream()
                .filter(learner -> !learner.view().text("/log/consumerCount").isEmpty())
                .max(Comparator.comparingLong(ServiceReport::delivered)).map(ServiceReport::view)
                .orElse(ServiceView.NONE);
        return IntStream.iterate(0, i -> i + 1)
                .<ServiceView>mapToObj(i -> pointer -> view.text("/log/consumers/" + i + pointer))
                .takeWhile(one -> !one.text("/name").isEmpty());
    }
}
