package io.synod.torture.workload.erase;

import io.synod.cli.SynodCommand;
import io.synod.cli.shared.ExitStatus;
import io.synod.torture.application.CallFailure;
import io.synod.torture.application.Mark;
import io.synod.torture.application.Outcome.Kind;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.User;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Erases by {@code synod erase}. The command runs inside this process, because a JVM for each call costs too much. */
public record CommandErasures(User user) implements EraseWorkload.Way {

    @Override
    public @Nullable Mark lastOf(String stream) throws IOException, InterruptedException {
        return new HttpErasures(user).lastOf(stream);
    }

    @Override
    public Mark erase(String stream, @Nullable Mark upTo) throws IOException {
        List<String> words = new ArrayList<>(List.of("erase", stream, "--yes", "--format", "json", "--cluster",
                user.context.endpoints.clusterFile().toString()));
        if (upTo != null) {
            words.addAll(List.of("--up-to", upTo.toString()));
        }
        String[] line = words.toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = SynodCommand.commandLineFor(line).setOut(new PrintWriter(out)).setErr(new PrintWriter(err))
                .execute(line);
        if (status != ExitStatus.OK.code()) {
            boolean isWrong = status == ExitStatus.USAGE.code() || err.toString().contains("\n\tat ");
            throw new CallFailure(isWrong ? Kind.WRONG : Kind.UNKNOWN,
                    "synod " + String.join(" ", words) + " ends with status " + status + ": " + err);
        }
        return HttpErasures.markOf(Http.parse(out.toString()));
    }
}
