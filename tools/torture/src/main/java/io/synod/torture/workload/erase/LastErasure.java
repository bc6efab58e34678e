package io.synod.torture.workload.erase;

import io.synod.model.Write;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome;
import io.synod.torture.cluster.Endpoints.Entrance;
import io.synod.torture.workload.read.ReaderCalls;
import io.synod.torture.workload.user.Beat;
import io.synod.torture.workload.user.LogHost;
import io.synod.torture.workload.user.User;
import io.synod.torture.workload.user.Workload;
import io.synod.torture.workload.user.Writes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Erases the streams of all persons, awaits the completion, and searches the members' files for their values. An
 * earlier erasure would not do, because a restore may have undone it, and a late copy of a value may have followed it.
 * All members must be up, and no other workload may write.
 */
public final class LastErasure implements Workload {

    private static final int SHOWN_MAX = 5;

    private final User user;
    private final LogHost host;
    private final Writes writes;
    private final Set<String> erased = new HashSet<>();
    private boolean canFind;
    private long instance;
    private boolean isDone;

    public LastErasure(User user, LogHost host) {
        this.user = user;
        this.host = host;
        this.writes = new Writes(user.name);
    }

    @Override
    public boolean step() throws IOException, InterruptedException {
        if (isDone) {
            return true;
        }
        if (!canFind) {
            proveSearch();
            canFind = true;
        }
        for (String stream : user.context.erasable.streams()) {
            if (!erased.contains(stream)) {
                Mark made = EraseWorkload.erase(user, new HttpErasures(user), stream, null);
                instance = Math.max(instance, made.place().instance());
                erased.add(stream);
            }
        }
        // The first learner that says so is taken at its word.
        Entrance learner = ReaderCalls.atAny(user).learner();
        JsonNode progress = new ReaderCalls(user, learner).get("/api/erasures/" + instance);
        if (!progress.required("complete").asBoolean()) {
            throw new IOException(learner.name() + " answers " + progress);
        }
        Map<String, Path> found = search();
        if (!found.isEmpty()) {
            user.context.referee.safety("the erasure in instance " + instance + " is complete, and files still have "
                    + found.size() + " erased values, such as " + found.entrySet().stream().limit(SHOWN_MAX).toList());
        }
        isDone = true;
        return true;
    }

    /** A search that cannot find a fresh value, as in compressed files, would prove nothing about the erased ones. */
    private void proveSearch() throws IOException, InterruptedException {
        Write write = writes.value(List.of(Beat.present().person()));
        User.Attempt attempt = user.begin(write);
        Outcome outcome = host.application().append(List.of(write), "").getFirst();
        user.end(attempt, outcome);
        String id = write.values().getFirst().id();
        if (outcome.kind() != Outcome.Kind.ACKNOWLEDGED || !search().containsKey(id)) {
            throw new IOException("no file has '" + id + "', whose outcome is " + outcome);
        }
    }

    private Map<String, Path> search() throws IOException {
        return user.context.erasable.findIn(user.context.endpoints.stores());
    }

    @Override
    public long pauseMillis() {
        return 300;
    }
}
