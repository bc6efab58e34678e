package io.synod.node.api;

import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.CONFLICT;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NOT_FOUND;
import static io.synod.response.ProblemType.NO_QUORUM;
import static io.synod.response.ProblemType.NO_STORE;
import static io.synod.response.ProblemType.STOPPED;
import static io.synod.response.ProblemType.UNAVAILABLE;
import static io.synod.response.ProblemType.UNKNOWN;

import io.synod.cluster.RetentionLimits;
import io.synod.cluster.property.ConfigurationException;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Request;
import io.synod.node.learner.LearnerPart;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.StreamChecks;
import io.synod.response.RetentionStatus;
import java.io.IOException;
import java.util.List;

/** The calls that show and change how much of the log the cluster keeps. */
public final class RetentionApi {

    /** What a service answers to {@link #SET} if its operator has locked it down. */
    public static final String FORBIDDEN_DETAIL = "this service changes no retention, because management.endpoints.*"
            + " or management.endpoint.trim.* forbid it to trim";

    private static final List<String> LIMITS = List.of("age", "bytes", "instances");

    private static final String AGE = "How long values are kept: a time such as 30d, or unlimited";
    private static final String BYTES = "How much is kept: a size such as 20GB, or unlimited";
    private static final String INSTANCES = "How many instances are kept: a number, or unlimited";
    private static final String WRONG_LIMIT = "age is 'soon'; must be a time, such as 50ms or 3s";
    private static final String IN_MEMORY =
            "retention limits the log on disk, and this learner has paxos.learner.storage=memory";

    private static final Content STATUS = json(RetentionStatus.class,
            "{'logId':'0a0b0c0d0e0f1011','limits':'age=30d,bytes=unlimited,instances=unlimited','chosen':'age=30d',"
                    + "'learnerLimits':'age=30d,bytes=unlimited,instances=unlimited','inLog':true,"
                    + "'ordered':'','firstInstance':1,'retainedBytes':52000}");

    static final Call GET = new Call("GET", "/api/retention", "readRetentionPolicy",
            "Show how much of the log the cluster keeps")
            .at(LEARNER)
            .describedAs("As far as this learner has delivered the log. With limits in the query, the response"
                    + " also says what they would drop at this learner, and nothing is changed.")
            .curl("curl {learner}/api/retention")
            .parameter(text(QUERY, "age", AGE))
            .parameter(text(QUERY, "bytes", BYTES))
            .parameter(text(QUERY, "instances", INSTANCES))
            .response(200, "The retention", STATUS)
            .problem(400, "A limit is wrong", WRONG_LIMIT, BAD_REQUEST)
            .problem(409, "This learner has no disk; ask another", IN_MEMORY, NO_STORE)
            .handledBy(served -> request -> request.json(served.learner().retention().status(limits(request))));

    public static final Call SET = new Call("POST", "/api/retention", "setRetentionPolicy",
            "Change how much of the log the cluster keeps")
            .at(LEARNER)
            .describedAs("From protocol level 5 on. Answered when this learner has delivered the change. A limit that"
                    + " the body leaves out stays as it is. A lower limit needs confirm, and drops the oldest values of"
                    + " all streams at every learner. With before in place of limits, every learner drops the log"
                    + " before that instance, from protocol level 8 on. synod retention uses this call.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"age\":\"unlimited\"}' {learner}/api/retention")
            .parameter(text(BODY, "age", AGE))
            .parameter(text(BODY, "bytes", BYTES))
            .parameter(text(BODY, "instances", INSTANCES))
            .parameter(number(BODY, "before", "The first instance that stays. It is refused if an application's newest"
                    + " checkpoint needs an earlier instance"))
            .parameter(flag(BODY, "confirm", "Allows a limit to be lowered, or the log to be dropped"))
            .body(new Content(Call.JSON, null, "{'age':'30d','confirm':true}"))
            .response(200, "The change is in the log", STATUS)
            .problem(400, "A limit is wrong, or none is given", WRONG_LIMIT, BAD_REQUEST)
            .problem(404, "Spring Boot's settings of management endpoints forbid a trim at this service; ask another",
                    FORBIDDEN_DETAIL, NOT_FOUND)
            .problem(409,
                    "Values would be dropped without confirm, a checkpoint needs them, or the protocol level is too low"
                            + " (conflict); or this learner has no disk (no-store)",
                    "that lowers age=unlimited. This learner would drop nothing now, and the oldest values of all"
                            + " streams later. Nothing is changed; \"confirm\":true makes the change.",
                    CONFLICT, NO_STORE)
            .problem(503, "This learner cannot find the end of the log; ask again, or ask another",
                    "within 10000 ms only 1 of the 2 required acceptors told this learner what they accepted",
                    NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE)
            .problem(504, "Nobody knows: it may be decided",
                    "this learner has not delivered the change within 10 s. It may be decided, or may yet be;"
                            + " repeating the call is harmless.",
                    UNKNOWN)
            .handledBy(served -> request -> set(served.learner(), request));

    static final List<Call> ALL = List.of(GET, SET);

    private RetentionApi() {}

    private static void set(LearnerPart learner, Request request) throws IOException, InterruptedException {
        RetentionLimits limits = limits(request);
        request.requireOnlyDeclared();
        boolean drops = request.findBound("before") != null;
        if (drops != limits.equals(RetentionLimits.NONE)) {
            throw ProblemException.badRequest(drops ? "the body names both before and a limit; give only one of them"
                    : "the body names none of age, bytes, instances and before");
        }
        long before = request.number("before");
        boolean isConfirmed = request.flag("confirm");
        request.audit((drops ? "before=" + before : limits.toString()) + (isConfirmed ? " confirmed" : ""));
        new StreamChecks(learner).awaitPresent();
        request.json(drops ? learner.retention().dropBefore(before, isConfirmed)
                : learner.retention().set(limits, isConfirmed));
    }

    private static RetentionLimits limits(Request request) throws IOException {
        RetentionLimits limits = RetentionLimits.NONE;
        for (String name : LIMITS) {
            String text = request.find(name);
            try {
                limits = text == null ? limits : limits.or(RetentionLimits.ofOne(name, text));
            } catch (ConfigurationException e) {
                throw ProblemException.badRequest(String.valueOf(e.getMessage()).replace(RetentionLimits.PREFIX, ""));
            }
        }
        return limits;
    }
}
