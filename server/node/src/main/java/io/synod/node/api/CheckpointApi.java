package io.synod.node.api;

import static io.synod.node.http.Call.Content.bytes;
import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.HEADER;
import static io.synod.node.http.Parameter.In.PATH;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.GONE;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NO_CHECKPOINT;
import static io.synod.response.ProblemType.NO_ROOM;
import static io.synod.response.ProblemType.NO_STORE;
import static io.synod.response.ProblemType.OTHER_LOG;
import static io.synod.response.ProblemType.OUTDATED;
import static io.synod.response.ProblemType.OVERLOADED;
import static io.synod.response.ProblemType.PRECONDITION_FAILED;

import io.synod.cluster.key.Grant.Access;
import io.synod.node.http.Call;
import io.synod.node.http.Parameter;
import io.synod.node.http.Request;
import io.synod.protocol.entry.ObjectLayout;
import io.synod.response.CheckpointInfo;
import io.synod.response.JsonDoc;
import java.util.List;

/** The calls that store, fetch and delete the checkpoints of applications. */
public final class CheckpointApi {

    private static final Parameter NAME = text(QUERY, "name",
            "Tells apart the checkpoints of several applications: any text of at"
                    + " most 100 bytes in UTF-8. By default those without a name"
                    + " are meant.")
            .with("default", "").example("orders");

    private static final Parameter INSTANCE = number(PATH, "instance", "The last instance that the checkpoint includes")
            .with("minimum", 1);

    private static final Parameter IF_NONE_MATCH = text(HEADER, "If-None-Match",
            "ETags that the checkpoint must not have; an asterisk for"
                    + " any.");

    private static final Parameter IF_MODIFIED_SINCE = text(HEADER, "If-Modified-Since",
            "A date after which the checkpoint must have been stored.");

    private static final Parameter IF_UNMODIFIED_SINCE = text(HEADER, "If-Unmodified-Since",
            "A date after which the checkpoint must not have been"
                    + " stored.");
    private static final Call.Content STORED = json(CheckpointInfo.class,
            "{'instance':1000,'logId':'00000000000abc12','time':'2026-01-02T03:04:05Z','bytes':4096}");

    public static final Call LIST = new Call("GET", "/api/checkpoints", "listCheckpoints", "List the checkpoints")
            .at(LEARNER).limitedByHandler()
            .describedAs("The oldest first, those of one name or of all.")
            .parameter(NAME)
            .parameter(flag(QUERY, "all", "List those of all names, and those without one.")
                    .with("default", false))
            .response(200, "What is known of each",
                    json(CheckpointInfo[].class,
                            "[{'instance':1000,'logId':'00000000000abc12','time':'2026-01-02T03:04:05Z',"
                                    + "'bytes':4096}]"))
            .problem(400, "The name is too long", "name is 'aaa...'; must have at most 100 bytes in UTF-8",
                    BAD_REQUEST)
            .handledBy(served -> new CheckpointHandlers(served.learner().calls().checkpoints())::list);

    public static final Call LATEST = download(
            new Call("GET", "/api/checkpoints/latest", "fetchLatestCheckpoint", "Fetch the newest checkpoint"))
            .limitedBy(request -> request.rights().requireCheckpointLookup(request.text("name")))
            .problem(400, "The name is too long", "name is 'aaa...'; must have at most 100 bytes in UTF-8",
                    BAD_REQUEST)
            .problem(404, "There is none", "there is no checkpoint", NO_CHECKPOINT)
            .handledBy(served -> new CheckpointHandlers(served.learner().calls().checkpoints())::latest);

    public static final Call FETCH = download(
            new Call("GET", "/api/checkpoints/{instance}", "fetchCheckpoint", "Fetch a checkpoint").parameter(INSTANCE))
            .limitedBy(request -> request.rights().requireCheckpoint(Access.READ, request.text("name")))
            .problem(400, "Not an instance", "instance is 'abc'; must be a whole number from 1", BAD_REQUEST)
            .problem(404, "There is none", "there is no checkpoint at instance 1000", NO_CHECKPOINT)
            .handledBy(served -> new CheckpointHandlers(served.learner().calls().checkpoints())::fetch);

    public static final Call STORE = new Call("PUT", "/api/checkpoints/{instance}", "storeCheckpoint",
            "Store a checkpoint")
            .at(LEARNER).limitedBy(request -> request.rights().requireCheckpoint(Access.WRITE, request.text("name")))
            .largeBody().allowsSubmitterIf(CheckpointApi::isOfObject)
            .describedAs("The body is what the application made of the log up to that instance; the learner stores"
                    + " its own state there beside it. The newest few of each name are kept.")
            .parameter(INSTANCE)
            .parameter(NAME)
            .parameter(text(HEADER, "Synod-Log",
                    "The id of the log that the checkpoint was made from. A learner of another log"
                            + " refuses the checkpoint. Without this header any learner takes it."))
            .body(bytes("*/*"))
            .response(200, "Stored likewise, in place of another checkpoint at that instance", STORED)
            .response(201, "Stored, durably and whole; ETag names what is there now", STORED)
            .problem(400, "Not an instance, or a part of a checkpoint (Content-Range)",
                    "instance is 'abc'; must be a whole number from 1", BAD_REQUEST)
            .problem(409,
                    "Not delivered here yet, or older than all that are kept (outdated), or made from another log"
                            + " (other-log), or this learner keeps nothing on disk (no-store)",
                    "instance 1000 is not delivered here yet; the last is 998", NOT_DELIVERED, OUTDATED, OTHER_LOG,
                    NO_STORE)
            .problem(410, "What the log amounts to there cannot be built any more",
                    "the state of the log at instance 5 cannot be built any more: what was delivered at 1:0 is not"
                            + " retained any more; the first retained instance is 900",
                    GONE)
            .problem(412,
                    "What the request asks for with If-Match, If-None-Match or If-Unmodified-Since is not so, and"
                            + " nothing was stored",
                    "the checkpoint at instance 1000 is not as the request asks; its ETag is"
                            + " \"00000000000abc12-1767323045000\"",
                    PRECONDITION_FAILED)
            .problem(429, "Another one of this name is being stored, or six of other names",
                    "another checkpoint is being stored under this name", OVERLOADED)
            .problem(507, "The disk has no room for it",
                    "with this checkpoint less than paxos.learner.free-bytes-min would be left on the disk", NO_ROOM)
            .parameter(text(HEADER, "If-Match",
                    "ETags of which the present checkpoint must have one; an asterisk for any."))
            .parameter(IF_NONE_MATCH).parameter(IF_UNMODIFIED_SINCE)
            .handledBy(served -> new CheckpointHandlers(served.learner().calls().checkpoints())::store);

    static final Call DELETE = new Call("DELETE", "/api/checkpoints/{instance}", "deleteCheckpoint",
            "Delete a checkpoint at all learners")
            .at(LEARNER)
            .describedAs("This learner deletes it at once. The others do within seconds, or when they are back, and"
                    + " also delete their copies of earlier checkpoints of that name.")
            .parameter(INSTANCE)
            .parameter(NAME)
            .response(200, "The deletion is noted, durably", json(Deleted.class, "{'found':true}"))
            .problem(400, "Not an instance, or the name of a replicated object's checkpoints",
                    "instance is 'abc'; must be a whole number from 1", BAD_REQUEST)
            .problem(409, "This learner keeps nothing on disk",
                    "this learner keeps nothing on disk (paxos.learner.storage=memory)", NO_STORE)
            .handledBy(served -> new CheckpointHandlers(served.learner().calls().checkpoints())::delete);

    static final List<Call> ALL = List.of(LIST, LATEST, FETCH, STORE, DELETE);

    /** The response to a deletion. */
    @JsonDoc(name = "DeletedCheckpoint")
    public record Deleted(
            @JsonDoc("Whether this learner had the checkpoint; other learners delete it in any case") boolean found) {}

    private CheckpointApi() {}

    private static Call download(Call call) {
        return call.at(LEARNER)
                .parameter(NAME)
                .response(200,
                        "The application's bytes; the headers Synod-Instance and Synod-Log say of where, and ETag names"
                                + " them. The log continues after that instance.",
                        bytes(Call.BYTES))
                .response(304, "If-None-Match names what is there")
                .problem(409, "This learner keeps nothing on disk",
                        "this learner keeps nothing on disk (paxos.learner.storage=memory)", NO_STORE)
                .parameter(IF_NONE_MATCH).parameter(IF_MODIFIED_SINCE).parameter(IF_UNMODIFIED_SINCE)
                .problem(412, "The checkpoint is newer than If-Unmodified-Since allows",
                        "the checkpoint at instance 1000 is not as the request asks; its ETag is"
                                + " \"00000000000abc12-1767323045000\"",
                        PRECONDITION_FAILED);
    }

    /** Whoever may submit an object's commands decides the object's state anyway. */
    private static boolean isOfObject(Request request) {
        String[] names = request.query().get(NAME.name());
        return names != null && names.length == 1 && names[0].startsWith(ObjectLayout.SNAPSHOTS);
    }
}
