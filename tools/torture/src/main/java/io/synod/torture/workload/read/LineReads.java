package io.synod.torture.workload.read;

import io.synod.model.Read;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.User;
import java.io.IOException;
import tools.jackson.databind.JsonNode;

/** Reads NDJSON from {@code GET /api/values}: linearizably up to a position, or as the log grows. */
public final class LineReads extends HttpReads {

    private static final int FOLLOWED_VALUES = 10;

    public LineReads(User user) {
        super(user);
    }

    @Override
    public void read(Cursor cursor) throws IOException, InterruptedException {
        ReaderCalls learner = nextLearner();
        if (User.draw(3) == 0) {
            readLines(learner, cursor, "&follow=true&limit=" + FOLLOWED_VALUES);
            return;
        }
        Read asked = cursor.ask();
        Mark end = learner.position();
        if (!end.log().equals(cursor.next().log())) {
            // An answer without a line does not name its log, so only a value can take the cursor into the new log.
            readLines(learner, cursor, "&follow=true&limit=1");
        } else if (cursor.next().place().compareTo(end.place()) < 0) {
            readLines(learner, cursor, "&to=" + (end.place().instance() - 1));
            if (end.log().equals(cursor.next().log())) {
                cursor.reached(end);
                cursor.endedLinearizable(asked);
            }
        }
    }

    private static void readLines(ReaderCalls learner, Cursor cursor, String extent)
            throws IOException, InterruptedException {
        String lines = learner.lines(cursor, extent);
        for (String text : lines.lines().filter(line -> !line.isEmpty()).toList()) {
            JsonNode line = Http.parse(text);
            if (line.has("problem")) {
                String type = line.path("problem").path("type").asString("");
                Kind kind = Http.kindOf(type);
                throw kind == Kind.GONE ? learner.gone(type.endsWith("other-log"), cursor.next(), text)
                        : new CallFailure(kind, learner.learner().name() + " ends its lines with " + text);
            }
            String log = ReaderCalls.logOf(line, "logId");
            ReaderCalls.give(cursor, log, line);
            // A value of an object is not recorded. The cursor must pass it, or a limited read would get it for ever.
            cursor.reached(new Mark(log, Http.placeOf(line).plus(1)));
        }
    }
}
