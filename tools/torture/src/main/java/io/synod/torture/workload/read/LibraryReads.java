package io.synod.torture.workload.read;

import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.user.Cursor;
import io.synod.torture.workload.user.LogHost;
import io.synod.torture.workload.user.User;
import java.io.IOException;

/**
 * Reads through a client library.
 *
 * @param follows whether the reader subscribes; otherwise it makes linearizable reads
 */
public record LibraryReads(User user, LogHost host, boolean follows) implements ReadWorkload.Way {

    @Override
    public Mark end() throws IOException, InterruptedException {
        Read asked = user.context.history.read(user.name, Selection.ALL);
        Mark end = host.application().position();
        asked.from(end.log(), end.place()).endedLinearizable();
        return end;
    }

    @Override
    public void read(Cursor cursor) throws IOException, InterruptedException {
        if (follows) {
            cursor.returned(host.application().follow(cursor.selection(), cursor.next()));
        } else if (User.draw(4) == 0) {
            var _ = end();
        } else {
            Read asked = cursor.ask();
            cursor.returned(host.application().read(cursor.selection(), cursor.next()));
            cursor.endedLinearizable(asked);
        }
    }
}
