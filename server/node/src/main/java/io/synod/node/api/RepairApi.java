package io.synod.node.api;

import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.ACCEPTOR;
import static io.synod.protocol.RoleType.LEARNER;

import io.synod.health.ServiceReport;
import io.synod.node.http.Call;
import io.synod.node.http.Request;
import io.synod.node.learner.RepairCalls;
import io.synod.node.learner.storage.StoreCopy;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.InstanceRanges;
import io.synod.response.ProblemType;
import io.synod.response.RepairStep;
import io.synod.response.ScrubBegun;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.List;

/** The calls with which operators have a learner's stored log checked and filled. */
public final class RepairApi {

    public static final Call SCRUB = new Call("POST", "/actuator/scrub", "scrub", "Have a learner check its store")
            .at(LEARNER).strict()
            .describedAs("Answered at once. The learner begins a quick pass over its log, snapshots and checkpoints, in"
                    + " place of any other, and repairs what is damaged. synod scrub uses this call.")
            .curl("curl -X POST {learner}/actuator/scrub")
            .response(200, "The pass begins", Call.Content.json(ScrubBegun.class, "{'pass':8}"))
            .problem(409, "This learner keeps nothing on disk, or its store has failed (stopped)",
                    "this learner keeps its log in memory (paxos.learner.storage)", ProblemType.NO_STORE,
                    ProblemType.STOPPED)
            .handledBy(served -> request -> request.json(served.learner().repairs().scrub()));

    static final Call SCRUB_NODE = new Call("POST", "/actuator/scrub/node", "scrubNode",
            "Check what a start needs besides the learner's store").at(ACCEPTOR, LEARNER).unpublished()
            .response(204, "The check has ended, and node.startDamage of GET /actuator/paxos has its outcome")
            .handledBy(served -> request -> {
                served.node().scrub().check();
                request.empty(HttpURLConnection.HTTP_NO_CONTENT);
            });

    /** Only the command line can tell that no learner runs on the copy, which may lie on another host. */
    public static final Call REPAIR = new Call("POST", "/actuator/repair", "repair",
            "Take one step of a repair from a copy").at(LEARNER).unpublished()
            .parameter(text(BODY, "step", "begin, fill or end").required())
            .parameter(text(BODY, "repair", "A name that the caller makes up for its repair").required())
            .parameter(text(BODY, "store", "For begin: the path at which the caller sees the copy's store"))
            .parameter(text(BODY, "fingerprint", "For begin: the hash of the list of its files"))
            .parameter(number(BODY, "bytes", "For begin: the size of its files"))
            .response(200, "After begin: whether files must be sent. After fill: what was taken")
            .response(204, "The repair has ended, and the files that were sent are deleted")
            .handledBy(served -> request -> step(served.learner().repairCalls(), request));

    static final Call REPAIR_FILE = new Call("PUT", "/actuator/repair/file", "repairFile", "Take one file of a copy")
            .at(LEARNER).unpublished().largeBody()
            .parameter(text(QUERY, "repair", "The name of the repair").required())
            .parameter(text(QUERY, "file", "The path of the file, as in a backup").required())
            .parameter(number(QUERY, "bytes", "The size of the file").required())
            .parameter(text(QUERY, "sha256", "The SHA-256 of the file, in hexadecimal digits").required())
            .body(Call.Content.bytes(Call.BYTES))
            .response(204, "The file is stored")
            .handledBy(served -> request -> {
                try (StoreCopy copy = served.learner().repairCalls().copyOf(request.text("repair"))) {
                    copy.put(request.text("file"), request.number("bytes"), request.text("sha256"), request.body());
                }
                request.empty(HttpURLConnection.HTTP_NO_CONTENT);
            });

    static final List<Call> ALL = List.of(SCRUB, SCRUB_NODE, REPAIR, REPAIR_FILE);

    private RepairApi() {}

    private static void step(RepairCalls calls, Request request) throws IOException, InterruptedException {
        String repair = request.text("repair");
        switch (request.text("step")) {
            case "begin" -> {
                request.audit("repair from " + ServiceReport.quoted(request.text("store")));
                request.json(new RepairStep(calls.begin(repair, request.text("store"),
                        request.text("fingerprint"), request.number("bytes")), "", "", true));
            }
            case "fill" -> {
                RepairStep filled = calls.fill(repair);
                request.audit("repair of " + InstanceRanges.parse(filled.gained()).inWords());
                request.json(filled);
            }
            case "end" -> {
                calls.end(repair);
                request.empty(HttpURLConnection.HTTP_NO_CONTENT);
            }
            default -> throw ProblemException.badRequest("step must be begin, fill or end");
        }
    }
}
