package io.synod.torture.workload.read;

import io.synod.model.Read;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.User;
import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads small pages of {@code GET /api/values}: linearizably, as a long poll, or newest first. */
public final class PageReads extends HttpReads {

    private static final int LIMIT_MAX = 40;

    public PageReads(User user) {
        super(user);
    }

    @Override
    public void read(Cursor cursor) throws IOException, InterruptedException {
        ReaderCalls learner = nextLearner();
        if (User.draw(3) == 0) {
            ReaderCalls.givePage(cursor, learner.page(cursor, limit() + "&wait=1000"));
            return;
        }
        Read asked = cursor.ask();
        JsonNode page;
        do {
            page = learner.defaultPage(cursor, limit());
            ReaderCalls.givePage(cursor, page);
        } while (!ReaderCalls.isLast(page));
        cursor.endedLinearizable(asked);
        if (User.draw(3) == 0) {
            readBackwards(learner, cursor);
        }
    }

    private void readBackwards(ReaderCalls learner, Cursor cursor) throws IOException, InterruptedException {
        JsonNode page = learner.page(cursor, limit() + "&order=newest");
        List<JsonNode> values = page.required("values").valueStream().toList().reversed();
        String log = ReaderCalls.logOf(page, "logId");
        if (!values.isEmpty() && page.required("lastInstance").asLong() + 1 >= cursor.next().place().instance()) {
            Cursor back = new Cursor(user, user.name + " (newest first)", cursor.selection(),
                    new Mark(log, Http.placeOf(values.getFirst())));
            values.forEach(value -> ReaderCalls.give(back, log, value));
            back.reached(new Mark(log, cursor.next().place()));
        }
    }

    private static String limit() {
        return "&limit=" + (1 + User.draw(LIMIT_MAX));
    }
}
