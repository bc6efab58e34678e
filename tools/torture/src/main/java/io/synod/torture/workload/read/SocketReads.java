package io.synod.torture.workload.read;

import io.synod.model.Place;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.workload.http.TextSocket;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.User;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Reads from the WebSocket {@code /ws/values}, and stays with a learner for a few seconds. */
public final class SocketReads extends HttpReads {

    private static final Duration STEP = Duration.ofMillis(500);
    private static final int STEPS_A_CONNECTION = 12;

    private @Nullable ReaderCalls learner;
    private @Nullable TextSocket socket;
    private int steps;

    public SocketReads(User user) {
        super(user);
    }

    @Override
    public void read(Cursor cursor) throws IOException, InterruptedException {
        if (++steps % STEPS_A_CONNECTION == 0) {
            close();
        }
        ReaderCalls from = learner == null ? nextLearner() : learner;
        learner = from;
        try {
            TextSocket open = socket == null
                    ? TextSocket.open(from.learner(), "/ws/values?progress=true&" + cursor.query())
                    : socket;
            socket = open;
            readFrames(open, cursor);
        } catch (IOException e) {
            close();
            throw e instanceof TextSocket.ClosedException closed ? explain(from, cursor.next(), closed) : e;
        }
    }

    private static void readFrames(TextSocket open, Cursor cursor) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        JsonNode frame;
        while (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos) < STEP.toMillis()
                && (frame = open.poll(STEP)) != null) {
            String log = ReaderCalls.logOf(frame, "logId");
            if (frame.has("value")) {
                ReaderCalls.give(cursor, log, frame);
            } else {
                cursor.reached(new Mark(log, new Place(frame.required("next").asLong(), 0)));
            }
        }
    }

    private static IOException explain(ReaderCalls from, Mark next, TextSocket.ClosedException closed) {
        String why = String.valueOf(closed.getMessage());
        return switch (closed.code) {
            case 409, 4409 -> from.gone(true, next, why);
            case 410, 4410 -> from.gone(false, next, why);
            case 429, 503, 1001, 1006, 1013, 4408, 4500, 4503 -> closed;
            default -> new CallFailure(Kind.WRONG, from.learner().name() + ": " + why);
        };
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.close();
        }
        socket = null;
        learner = null;
    }
}
