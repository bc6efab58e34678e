package io.synod.learner;

import io.synod.learner.session.SessionTable;
import io.synod.protocol.LogId;
import io.synod.protocol.NodeId;
import io.synod.protocol.SessionId;
import io.synod.protocol.message.Locate;
import io.synod.protocol.message.LocateKey;
import io.synod.protocol.message.Message;
import io.synod.role.Effects;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Answers clients that ask for the positions of their values. Acceptors send their votes to clients first, so a
 * question often arrives just before its instance is delivered here. Such a question waits for the delivery, which
 * saves the client a timeout and a second question. A client that watches its session need not ask about values with
 * keys at all (rule T14).
 */
final class LocateHandler {

    /** The maximum number of questions that may wait. Further questions are dropped, and their clients ask again. */
    private static final int WAITING_MAX = 4_096;

    /** Beyond so many watches the oldest is dropped. Its client then asks, and watches again. */
    private static final int WATCHES_MAX = 4_096;

    private record Watch(NodeId client, LogId logId, long lastNumber) {}

    private record Question(NodeId from, LogId logId, long instance, Message question) {}

    private final Delivery delivery;
    private final LinkedHashMap<SessionId, Watch> watches = new LinkedHashMap<>();
    private final PriorityQueue<Question> waiting =
            new PriorityQueue<>((one, other) -> Long.compare(one.instance(), other.instance()));

    LocateHandler(Delivery delivery) {
        this.delivery = delivery;
    }

    void onLocate(NodeId from, Locate locate, Effects effects) {
        ask(new Question(from, locate.logId(), locate.instance(), locate), effects);
    }

    void onLocate(NodeId from, LocateKey locate, Effects effects) {
        if (!locate.isWatch()) {
            ask(new Question(from, locate.logId(), locate.instance(), locate), effects);
            return;
        }
        watches.putLast(locate.session(), new Watch(from, locate.logId(), locate.number()));
        if (watches.size() > WATCHES_MAX) {
            watches.pollFirstEntry();
        }
    }

    /** Tells the watching clients what they would ask about the instance that has just been delivered. */
    void announce(LogId logId, long instance, Effects effects) {
        if (watches.isEmpty()) {
            return;
        }
        for (SessionTable.AppliedKey applied : delivery.state().sessions().appliedKeys()) {
            Watch watch = watches.get(applied.session());
            if (watch != null && watch.logId.equals(logId) && applied.number() <= watch.lastNumber) {
                LocateKey unasked = new LocateKey(logId, instance, applied.session(), applied.number(), applied.key());
                effects.send(watch.client, Objects.requireNonNull(delivery.locate(unasked)));
            }
        }
    }

    private void ask(Question question, Effects effects) {
        Message answer = answer(question);
        if (answer != null) {
            effects.send(question.from, answer);
        } else if (waiting.size() < WAITING_MAX) {
            waiting.add(question);
        }
    }

    private @Nullable Message answer(Question question) {
        return switch (question.question) {
            case Locate locate -> delivery.locate(locate);
            case LocateKey locate -> delivery.locate(locate);
            default -> throw new IllegalStateException("no question for a place: " + question.question);
        };
    }

    /** Answers the waiting questions whose instances have now been delivered. */
    void onDelivered(LogId logId, long delivered, Effects effects) {
        for (Question next = waiting.peek(); next != null && next.instance <= delivered; next = waiting.peek()) {
            waiting.remove();
            Message answer = next.logId.equals(logId) ? answer(next) : null;
            if (answer != null) {
                effects.send(next.from, answer);
            }
        }
    }
}
