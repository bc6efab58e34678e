package io.synod.node.api;

import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.HEADER;
import static io.synod.node.http.Parameter.In.PATH;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.integer;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.ACCEPTOR;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NOT_FOUND;
import static io.synod.response.ProblemType.NO_QUORUM;
import static io.synod.response.ProblemType.NO_STORE;
import static io.synod.response.ProblemType.OTHER_LOG;
import static io.synod.response.ProblemType.OVERLOADED;
import static io.synod.response.ProblemType.STOPPED;
import static io.synod.response.ProblemType.UNAVAILABLE;
import static io.synod.response.ProblemType.UNKNOWN;

import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.Grant.Kind;
import io.synod.node.access.Rights;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Request;
import io.synod.node.learner.LearnerPart;
import io.synod.node.reading.ErasureReports;
import io.synod.node.reading.StreamErasures;
import io.synod.node.report.Remains;
import io.synod.node.sharing.Resource;
import io.synod.response.ErasureList;
import io.synod.response.ErasurePreview;
import io.synod.response.ErasureRemains;
import java.io.IOException;
import java.util.List;

/** The calls that erase a stream, and those that report on erasures. */
public final class ErasureApi {

    /** What a service answers to {@link #ERASE} if its operator has locked it down. */
    public static final String FORBIDDEN_DETAIL = "this service erases no stream, because management.endpoints.* or"
            + " management.endpoint.trim.* forbid it to trim";

    private static final Content PROGRESS = json(StreamErasures.Progress.class,
            "{'instance':61,'logId':'0a0b0c0d0e0f1011','complete':false,'missing':['acceptor 2','learner 2']}");
    private static final String HAS_STOPPED = "This learner has stopped or is no member; ask another";
    private static final String STOPPED_DETAIL = "this learner delivers no more: the store failed";

    public static final Call ERASE = new Call("POST", "/api/erasures", "eraseStream", "Erase a stream up to a position")
            .at(LEARNER).limitedByHandler()
            .describedAs("From protocol level 4 on. Answered when this learner has delivered the erasure. From then on"
                    + " its readers get neither bytes nor headers of those values, through any of their streams."
                    + " The members then remove them from their files. An erasure cannot be undone, and repeating it"
                    + " with the same upTo is harmless. A body with any other member is refused. synod erase uses this"
                    + " call.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"stream\":\"user-17\"}' {learner}/api/erasures")
            .parameter(text(BODY, "stream", "The name of one stream").required())
            .parameter(text(BODY, "upTo",
                    "The position of the last value to erase, as the list of streams gives it. Without it, all"
                            + " values that were delivered anywhere before the call are erased. Null is refused")
                    .with("pattern", "^[0-9]+:[0-9]+$"))
            .parameter(text(BODY, "logId", "The log that the position is of; another log refuses the call"))
            .parameter(text(HEADER, Request.LOG_HEADER, "Stands for logId if the body has none."))
            .body(new Content(Call.JSON, null, "{'stream':'user-17','upTo':'52:0','logId':'0a0b0c0d0e0f1011'}"))
            .response(200, "The erasure is in the log",
                    json(StreamErasures.Made.class,
                            "{'instance':61,'logId':'0a0b0c0d0e0f1011','complete':false,"
                                    + "'missing':['acceptor 0','learner 0'],'found':true}"))
            .problem(400, "The stream is no name or is a prefix, or upTo is no position or lies beyond the log's end",
                    "upTo is 99:0, but the log ends with instance 60; use the position that the list of streams or a"
                            + " read gave",
                    BAD_REQUEST)
            .problem(404, "Spring Boot's settings of management endpoints forbid a trim at this service; ask another",
                    FORBIDDEN_DETAIL, NOT_FOUND)
            .problem(409,
                    "The position is of another log, or only the acceptors have the log on disk (no-store)",
                    "this learner delivers log 0a0b0c0d0e0f1011, but the position belongs to log 1112131415161718",
                    OTHER_LOG, NO_STORE)
            .problem(429, "Too many erasures wait at this learner",
                    "too many erasures wait at this learner. Nothing is erased; try again later.", OVERLOADED)
            .problem(503, "This learner cannot find the end of the log; ask again, or ask another",
                    "within 10000 ms only 1 of the 2 required acceptors told this learner what they accepted",
                    NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE)
            .problem(504, "Nobody knows: it may be decided",
                    "this learner has not delivered the erasure: no leader had it decided within 10 s. It may be"
                            + " decided, or may yet be; repeating the call with the same upTo is harmless.",
                    UNKNOWN)
            .handledBy(served -> request -> erase(new StreamErasures(served.learner()), request));

    static final Call LATEST = new Call("GET", "/api/erasures/latest", "readLatestErasure",
            "Ask whether the last erasure is complete")
            .at(LEARNER).revealsNoNames().strict()
            .describedAs("About the last erasure that was acknowledged, and all before it. Without one,"
                    + " the instance is 0 and the response is complete.")
            .curl("curl {learner}/api/erasures/latest")
            .parameter(ReadApi.LINEARIZABLE)
            .response(200, "How far the erasure has come", PROGRESS)
            .problem(400, "A parameter is wrong", "linearizable is 'x'; must be true or false", BAD_REQUEST)
            .problem(503, ReadApi.NO_READ_INDEX, ReadApi.NO_QUORUM_DETAIL, NO_QUORUM, NOT_DELIVERED, STOPPED,
                    UNAVAILABLE)
            .handledBy(served -> request -> {
                ReadApi.awaitReadable(served.learner(), request);
                request.json(new StreamErasures(served.learner()).latest());
            });

    static final Call ONE = new Call("GET", "/api/erasures/{instance}", "readErasure",
            "Ask whether an erasure is complete")
            .at(LEARNER).revealsNoNames().strict()
            .describedAs("About all erasures up to the instance. A learner that has not delivered the instance yet is"
                    + " itself among the missing. After its restart, or a change of members, a learner asks all"
                    + " members again.")
            .curl("curl {learner}/api/erasures/61")
            .parameter(number(PATH, "instance", "The instance of the erasure.").with("minimum", 0).example(61))
            .response(200, "How far the erasure has come", PROGRESS)
            .problem(400, "No such instance", "instance is 'x'; must be a whole number", BAD_REQUEST)
            .problem(503, HAS_STOPPED, STOPPED_DETAIL, STOPPED)
            .handledBy(served -> request -> request
                    .json(new StreamErasures(served.learner()).progress(request.number("instance"))));

    static final Call LIST = new Call("GET", "/api/erasures", "listErasures", "List the erasures")
            .at(LEARNER).limitedByHandler()
            .describedAs("The erasures that this learner has on record, also those whose instances retention has"
                    + " dropped. An application that keeps data of its own asks from time to time, with the next and"
                    + " the logId of the last answer, and purges what is listed.")
            .curl("curl '{learner}/api/erasures?after=0'")
            .parameter(number(QUERY, "after", "Only the erasures after this instance.").with("minimum", 0)
                    .with("default", 0))
            .parameter(integer(QUERY, "limit", "A page ends with the instance at which it has so many erasures.")
                    .with("minimum", 1).with("maximum", ErasureReports.LISTED_MAX)
                    .with("default", ErasureReports.LISTED_MAX))
            .parameter(text(QUERY, "log", "The log that after is of. Another log refuses the call, unless it has taken"
                    + " that instance over; list from the beginning then."))
            .parameter(ReadApi.LINEARIZABLE)
            .response(200, "A page of erasures", json(ErasureList.class,
                    "{'logId':'0a0b0c0d0e0f1011','erasures':[{'instance':61,'stream':'user-17','before':'52:1',"
                            + "'time':'2026-01-02T03:04:05Z'}],'next':61,'more':false,'complete':true,'gaps':[],"
                            + "'inherited':0}"))
            .problem(400, "A parameter is wrong or unknown", "limit is '0'; must be from 1 to 1000", BAD_REQUEST)
            .problem(409, "The instance is of another log",
                    "this learner delivers log 0a0b0c0d0e0f1011, but the position belongs to log 1112131415161718",
                    OTHER_LOG)
            .problem(503, ReadApi.NO_READ_INDEX, ReadApi.NO_QUORUM_DETAIL, NO_QUORUM, NOT_DELIVERED, STOPPED,
                    UNAVAILABLE)
            .handledBy(served -> request -> list(served.learner(), request));

    static final Call PREVIEW = new Call("GET", "/api/erasures/preview", "previewErasure",
            "Ask what an erasure would remove")
            .at(LEARNER).limitedBy(request -> request.rights().requireStreams(Access.READ, request.text("stream")))
            .describedAs("Erases nothing. Counts the stream's values that this learner retains, and names their other"
                    + " streams, which would lose those values too. The search ends after three seconds.")
            .curl("curl '{learner}/api/erasures/preview?stream=user-17'")
            .parameter(text(QUERY, "stream", "The name of one stream").required().example("user-17"))
            .parameter(text(QUERY, "upTo", "The position of the last value to erase; by default all values.")
                    .with("pattern", "^[0-9]+:[0-9]+$"))
            .parameter(ReadApi.LINEARIZABLE)
            .response(200, "What would be removed", json(ErasurePreview.class,
                    "{'values':3,'otherStreams':[{'stream':'seat-7','values':1}],'complete':true}"))
            .problem(400, "The stream is no name or is a prefix, or upTo is no position",
                    "upTo is '52'; must be the position of a value", BAD_REQUEST)
            .problem(503, ReadApi.NO_READ_INDEX, ReadApi.NO_QUORUM_DETAIL, NO_QUORUM, NOT_DELIVERED, STOPPED,
                    UNAVAILABLE)
            .handledBy(served -> request -> preview(served.learner(), request));

    static final Call REMAINS = new Call("GET", "/api/erasures/remains", "listErasureRemains",
            "List what no erasure reaches at this member")
            .at(ACCEPTOR, LEARNER)
            .describedAs("The folders that a restore, a recovery or damage has left in the member's data directories,"
                    + " and the checkpoints of applications. Any of them may still have erased data.")
            .curl("curl {learner}/api/erasures/remains")
            .response(200, "What the member has", json(ErasureRemains.class,
                    "{'folders':['/var/lib/synod/learner/former-1'],'checkpoints':['profiles']}"))
            .handledBy(served -> request -> request.json(Remains.of(served.node())));

    static final List<Call> ALL = List.of(ERASE, LIST, PREVIEW, REMAINS, LATEST, ONE);

    private ErasureApi() {}

    private static void list(LearnerPart learner, Request request) throws IOException, InterruptedException {
        request.requireOnlyDeclared();
        ReadApi.awaitReadable(learner, request);
        ErasureReports reports = new ErasureReports(learner);
        Rights rights = request.rights();
        request.json(reports.list(request.number("after"), request.integer("limit"), request.find("log"),
                stream -> rights.mayRead(Kind.STREAM, stream)));
    }

    private static void preview(LearnerPart learner, Request request) throws IOException, InterruptedException {
        request.requireOnlyDeclared();
        ReadApi.awaitReadable(learner, request);
        request.json(new ErasureReports(learner).preview(request.text("stream"), request.find("upTo")));
    }

    private static void erase(StreamErasures erasures, Request request) throws IOException, InterruptedException {
        String stream = request.text("stream");
        request.rights().requireStreams(Access.OPERATE, stream);
        // If a bound under another name were ignored, the whole stream would be erased.
        request.requireOnlyDeclared();
        String logId = request.find("logId");
        request.take(Resource.ERASURES, 1);
        request.json(erasures.erase(stream, request.findBound("upTo"), logId == null ? request.logInHeader() : logId,
                request::audit));
    }
}
