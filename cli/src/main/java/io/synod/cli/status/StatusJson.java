package io.synod.cli.status;

import io.synod.cli.cluster.ServiceProcess;
import io.synod.health.ClusterReport;
import io.synod.health.HistoryHealth;
import io.synod.health.Verdict;
import io.synod.response.HistoryCopies;
import io.synod.response.HistoryStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code status} as one JSON object. An unknown value is null. */
final class StatusJson {

    private StatusJson() {}

    static String of(ClusterState state, Verdict verdict, @Nullable Throughput throughput, List<String> remarks) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.putObject("verdict").put("level", verdict.level().label())
                .put("title", verdict.title()).put("text", verdict.text());
        ClusterReport report = state.report();
        json.put("takesValues", report.takesValues()).put("healthy", report.isHealthy())
                .put("leader", report.leaderName())
                .put("valuesPerSecond", throughput == null ? null : (Long) Math.round(throughput.valuesPerSecond()))
                .put("instancesPerSecond",
                        throughput == null ? null : (Long) Math.round(throughput.instancesPerSecond()));
        ArrayNode services = json.putArray("services");
        state.services().forEach(service -> describe(services.addObject(), service, state));
        ArrayNode notes = json.putArray("notes");
        state.notes().forEach(notes::add);
        remarks.forEach(notes::add);
        HistoryHealth history = report.history();
        HistoryCopies copies = history.copies();
        if (copies == null) {
            json.putNull("copies");
        } else {
            json.putObject("copies").put("count", copies.count()).put("wanted", copies.wanted())
                    .put("uncounted", copies.uncounted()).put("firstInstance", copies.firstInstance())
                    .put("lastInstance", copies.lastInstance());
        }
        json.put("lost", history.lost().toString()).put("givenUp", history.givenUp().toString());
        return json.toString();
    }

    private static void describe(ObjectNode json, ServiceState service, ClusterState state) {
        ServiceProcess process = service.process();
        json.put("name", service.name().toString()).put("role", service.name().type().label())
                .put("id", service.name().id()).put("pid", process == null ? null : (Long) process.pid())
                .put("state", service.word()).put("healthy", service.report().isHealthy())
                .put("leader", known(state.leaderOf(service))).put("instance", known(service.instance()))
                .put("stored", known(service.stored())).put("trimmed", known(service.trimmed()))
                .put("lag", known(state.report().lag(service.report())));
        HistoryStatus history = service.view().descriptor().history();
        HistoryStatus.ScrubStatus scrub = service.view().scrub();
        json.put("holes", history == null ? null : history.holes())
                .put("scrubEndedAt", scrub == null ? null : scrub.endedAt())
                .put("scrubPercent", scrub == null ? null : scrub.percent());
    }

    private static @Nullable Long known(long value) {
        return value < 0 ? null : value;
    }
}
