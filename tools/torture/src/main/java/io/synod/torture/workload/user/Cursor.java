package io.synod.torture.workload.user;

import io.synod.model.Place;
import io.synod.model.Read;
import io.synod.model.Selection;
import io.synod.torture.application.LogCalls;
import io.synod.torture.application.Mark;
import io.synod.torture.workload.user.Tally.Count;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The place at which a reader goes on. The cursor records all that the reader is given as one read for each log, so
 * the history also sees what is lost or doubled between two answers.
 */
public final class Cursor {

    public final User user;
    private final String reader;
    private final Selection selection;
    private Mark next;
    private @Nullable Read read;
    private long values;

    /** @param reader names the reader in the history */
    public Cursor(User user, String reader, Selection selection, Mark from) {
        this.user = user;
        this.reader = reader;
        this.selection = selection;
        this.next = from;
    }

    public Mark next() {
        return next;
    }

    public Selection selection() {
        return selection;
    }

    /** Returns how many values the reader was given. */
    public long values() {
        return values;
    }

    /** Returns the parameters by which an HTTP call or a WebSocket goes on here. */
    public String query() {
        StringBuilder query = new StringBuilder("from=" + next.place() + "&log=" + next.log());
        selection.streams().forEach(stream -> query.append("&stream=").append(stream));
        return query.toString();
    }

    /** The reader was given a value. */
    public void returned(Mark at, String id) {
        readOf(at.log()).returned(at.place(), id);
        user.context.wasRead(id);
        pass(at);
    }

    /** The reader was given a page. */
    public void returned(LogCalls.Page page) {
        for (LogCalls.Item item : page.items()) {
            String id = item.id();
            if (id == null) {
                returnedErased(item.at(), item.streams());
            } else {
                returned(item.at(), id);
            }
        }
        reached(page.next());
    }

    /** The reader was told that a value is erased. */
    public void returnedErased(Mark at, List<String> streams) {
        readOf(at.log()).returnedErased(at.place(), streams);
        user.tally.add(Count.READ_AS_ERASED, 1);
        pass(at);
    }

    /** The following values of a log come from a learner that had delivered an instance before it was asked. */
    public void servedAfter(String log, long instance) {
        readOf(log).servedAfter(instance);
    }

    private void pass(Mark at) {
        values++;
        user.tally.add(Count.READ, 1);
        advance(at.log(), at.place().plus(1));
    }

    /** The reader was told that it has all its values before a place. */
    public void reached(Mark end) {
        readOf(end.log()).reached(end.place());
        advance(end.log(), end.place());
    }

    /** Records that the reader begins a call that promises all that is known by now. */
    public Read ask() {
        return user.context.history.read(reader, selection);
    }

    /** The call that began with {@link #ask} has ended at this cursor. */
    public void endedLinearizable(Read asked) {
        asked.from(next.log(), next.place()).endedLinearizable();
        user.tally.add(Count.LINEARIZABLE_READS, 1);
    }

    /** A log that accepts the place of a former log must have inherited everything before that place. */
    private Read readOf(String log) {
        Read open = read;
        if (open == null || !log.equals(next.log())) {
            open = ask().from(log, next.place()).naming(next.log());
            read = open;
        }
        return open;
    }

    private void advance(String log, Place place) {
        next = new Mark(log, place.compareTo(next.place()) > 0 ? place : next.place());
        if (selection.equals(Selection.ALL)) {
            user.context.readUpTo(next);
        }
    }
}
