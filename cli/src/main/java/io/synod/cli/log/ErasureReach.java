package io.synod.cli.log;

import io.synod.cli.cluster.DataDirectory;
import io.synod.cli.remote.CatchUp;
import io.synod.cli.remote.ClusterAccess;
import io.synod.cli.remote.JsonCalls;
import io.synod.protocol.LogPosition;
import io.synod.protocol.NodeType;
import io.synod.response.ErasurePreview;
import io.synod.response.ErasureRemains;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says, for {@code synod erase}, which other streams an erasure reaches and which copies it does not reach. */
record ErasureReach(ClusterAccess access) {

    private static final Duration PREVIEW_MAX = Duration.ofSeconds(6);
    private static final Duration REMAINS_MAX = Duration.ofSeconds(3);
    private static final int STREAMS_NAMED_MAX = 20;

    /** Asks what an erasure would remove; null if no learner says. */
    @Nullable
    ErasurePreview preview(String stream, @Nullable LogPosition upTo) {
        String path = "/api/erasures/preview?stream=" + URLEncoder.encode(stream, StandardCharsets.UTF_8)
                + (upTo == null ? "" : "&upTo=" + upTo);
        for (JsonCalls learner : access.answeringLearners()) {
            ErasurePreview preview = CatchUp.tryAt(learner).isConfirmed()
                    ? learner.tryGetLocal(path, PREVIEW_MAX).ifOk(ErasurePreview.class) : null;
            if (preview != null) {
                return preview;
            }
        }
        return null;
    }

    /** Names the other streams that lose values; empty if there are none. */
    static String otherStreams(@Nullable ErasurePreview preview) {
        if (preview == null) {
            return "no learner has said which other streams lose values";
        }
        List<ErasurePreview.Loss> all = preview.otherStreams();
        if (all.isEmpty()) {
            return preview.complete() ? "" : "the search for other streams that lose values was not finished";
        }
        return (preview.complete() ? "" : "at least ") + all.size()
                + (all.size() == 1 ? " other stream loses values: " : " other streams lose values: ")
                + all.stream().limit(STREAMS_NAMED_MAX).map(loss -> "'" + loss.stream() + "' (" + loss.values() + ")")
                        .collect(Collectors.joining(", "))
                + (all.size() > STREAMS_NAMED_MAX ? ", and more" : "");
    }

    /** Returns a sentence for each kind of copy that may keep erased data. */
    List<String> remains() {
        ClusterAccess.Direct direct = access.direct();
        if (direct == null) {
            JsonCalls learner = access.learner(null);
            List<String> lines = remainsAt(List.of(new Asked("the learner at " + learner, learner)), null);
            lines.add("only one member was asked whether it has set data aside; 'synod erase --wait' with the cluster"
                    + " file asks all");
            return lines;
        }
        return remainsAt(direct.roster().members().stream().filter(member -> member.node().type() != NodeType.PROPOSER)
                .map(member -> new Asked(member.node().toString(), new JsonCalls(member, direct.calls()))).toList(),
                direct.directory());
    }

    private record Asked(String name, JsonCalls calls) {}

    /** @param local the directory of a cluster that was started here; otherwise null */
    private static List<String> remainsAt(List<Asked> members, @Nullable Path local) {
        List<CompletableFuture<@Nullable ErasureRemains>> answers = members.stream()
                .map(member -> CompletableFuture.<@Nullable ErasureRemains>supplyAsync(
                        () -> member.calls.tryGet("/api/erasures/remains", REMAINS_MAX).ifOk(ErasureRemains.class),
                        Thread::startVirtualThread))
                .toList();
        List<String> lines = new ArrayList<>();
        List<String> silent = new ArrayList<>();
        SortedSet<String> checkpoints = new TreeSet<>();
        for (int at = 0; at < members.size(); at++) {
            String member = members.get(at).name;
            ErasureRemains remains = answers.get(at).join();
            if (remains == null) {
                silent.add(member);
            } else {
                remains.folders().forEach(folder -> lines.add(setAside(folder + " of " + member)));
                remains.checkpoints().forEach(name -> checkpoints.add("'" + name + "'"));
            }
        }
        try {
            if (local != null) {
                DataDirectory.of(local).setAside().forEach(folder -> lines.add(setAside(folder.toString())));
            }
        } catch (IOException e) {
            lines.add("the search for folders that were set aside has failed: " + e);
        }
        if (!checkpoints.isEmpty()) {
            lines.add("no erasure reaches the checkpoints of applications; replace or delete those that have erased"
                    + " data: " + String.join(", ", checkpoints));
        }
        if (!silent.isEmpty()) {
            lines.add("these members have not said whether they have set data aside: " + String.join(", ", silent));
        }
        return lines;
    }

    private static String setAside(String folder) {
        return "the folder " + folder + " was set aside, and may still have erased values until you delete it";
    }
}
