package io.synod.node.api;

import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.integer;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.CONFLICT;
import static io.synod.response.ProblemType.FENCED;
import static io.synod.response.ProblemType.GONE;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NOT_FOUND;
import static io.synod.response.ProblemType.NO_QUORUM;
import static io.synod.response.ProblemType.OTHER_LOG;
import static io.synod.response.ProblemType.OWNED;
import static io.synod.response.ProblemType.STOPPED;
import static io.synod.response.ProblemType.TOO_MANY_CONSUMERS;
import static io.synod.response.ProblemType.UNAVAILABLE;
import static io.synod.response.ProblemType.UNKNOWN;

import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.HttpRole;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Parameter;
import io.synod.node.learner.call.FailureMessages;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.ConsumerOwnership;
import java.io.IOException;
import java.util.List;

/** The calls about one consumer: those of its owner, and those that move or unblock it from outside. */
final class ConsumerApi {

    private static final String PATH = "/api/consumers/";
    private static final String NAME = "The consumer: 1 to 255 bytes of UTF-8, without control characters";
    private static final String NOT_OWNED =
            "the consumer 'billing' is not owned at the epoch 1767323045678; claim it again";
    private static final String OF_OWNER = "'epoch':1767323045678";
    private static final Parameter OWNER = text(BODY, "owner",
            "Names one run of a process, and must be that of no other run. It has the form of a consumer's name")
            .required();
    private static final Parameter EPOCH = number(BODY, "epoch", "The epoch that the claim has given");
    private static final Parameter VALUE = text(BODY, "position", "The value's position");

    private interface Step {
        ConsumerOwnership take(ConsumerRequest call) throws IOException, InterruptedException;
    }

    private static final Call STATE = answered(new Call("GET", PATH + "state", "readConsumer", "Show one consumer"))
            .describedAs("With its owner, last failure and parked values, after all that was acknowledged anywhere"
                    + " before the request. A consumer that does not exist has no position.")
            .curl("curl '{learner}/api/consumers/state?name=billing'")
            .parameter(text(QUERY, "name", NAME).required().example("billing"))
            .limitedBy(request -> request.rights().requireConsumer(Access.READ, request.text("name")))
            .handledBy(served -> request -> {
                ConsumerRequest call = new ConsumerRequest(request, served.learner());
                ConsumerOwnership consumer = served.learner().calls().consumerCalls().read(call.consumer());
                served.learner().calls().failureMessages().refresh(consumer);
                call.answer(consumer);
            });

    private static final Call CLAIM = change("claim", "Become the owner of a consumer", "'owner':'shop-1/7f3a'",
            call -> call.learner().calls().consumerCalls().claim(call.admittedConsumer(), call.owner(),
                    call.leaseMillis()))
            .describedAs("Raises the epoch, which the owner's moves and reads then carry. The lease counts from when"
                    + " the request was sent. The present owner gets its epoch again. A refused claim writes nothing,"
                    + " so a standby repeats it, about four times a second.")
            .unaudited().parameter(OWNER)
            .parameter(integer(BODY, "leaseMillis", "For how long no other owner is admitted")
                    .with("minimum", StreamLimits.LEASE_MILLIS_MIN).with("maximum", StreamLimits.LEASE_MILLIS_MAX)
                    .with("default", StreamLimits.LEASE_MILLIS_DEFAULT))
            .problem(409, "The consumer is owned or being reset, or the log has no room",
                    "the consumer 'billing' is owned by shop-2/91c0", OWNED, TOO_MANY_CONSUMERS);

    private static final Call RENEW = withFault(VALUE, change("renew", "Renew the lease of a consumer", OF_OWNER,
            call -> call.renew().withOnlyDue()))
            .describedAs("Succeeds after the lease's end too, unless the epoch has ended. With error or hung it says"
                    + " that the consumer is stuck, and without them that it is not.")
            .unaudited().parameter(EPOCH.required()).problem(409, "The epoch has ended", NOT_OWNED, FENCED);

    private static final Call RELEASE = withFault(VALUE, change("release", "Give up a consumer",
            "'owner':'shop-1/7f3a'",
            call -> call.report(OwnerCalls.release(call.owner(), call.epoch(), call.faultIfAny()))))
            .describedAs("A standby can then claim it at once. An owner whose epoch has ended calls this too, when its"
                    + " handler has returned. The call changes nothing if the caller has no lease.")
            .unaudited().parameter(OWNER).parameter(EPOCH);

    private static final Call PARK = withFault(VALUE.required(), change("park", "Park a value",
            OF_OWNER + ",'position':'1:0'",
            call -> call.park().withOnlyDue()))
            .describedAs("Keeps a reference to a value that the owner is about to pass without handling it. A value"
                    + " that is parked already is no longer due.")
            .unaudited().parameter(EPOCH.required())
            .problem(409, "The epoch has ended, or too many values are parked (conflict)", NOT_OWNED, FENCED, CONFLICT);

    private static final Call UNPARK = change("unpark", "Forget a parked value that is handled",
            OF_OWNER + ",'position':'1:0'",
            call -> call.run(OwnerCalls.unpark(call.epoch(), call.value())).withOnlyDue())
            .unaudited().parameter(EPOCH.required()).parameter(VALUE.required())
            .problem(409, "The epoch has ended", NOT_OWNED, FENCED);

    private static final Call RESET = change("reset", "Create or move a consumer", "'from':'earliest'",
            ConsumerRequest::reset)
            .describedAs("Ends the owner's epoch, and begins a generation. Parked values from the new position on are"
                    + " forgotten, since they will be read again.")
            .parameter(text(BODY, "from", "Where it reads on: a position, a time, earliest or latest").required())
            .parameter(text(BODY, "log", "The id of the log that the position is one of"))
            .problem(409, "The position is of another log, or the log has no room",
                    "this learner delivers log 0a0b0c0d0e0f1011, but the position belongs to log 0000000000000001",
                    OTHER_LOG, TOO_MANY_CONSUMERS)
            .problem(410, "The position is not retained any more",
                    "4:0 is no longer retained; the log begins at 5:0", GONE)
            .withMembers("{'firstInstance':5}");

    private static final Call DELETE = ofExisting(change("delete", "Delete a consumer", "",
            call -> call.run(OperatorCalls.reset(LogPosition.NOWHERE))))
            .describedAs("Ends the owner's epoch. Whoever claims the name next begins at the earliest value.");

    private static final Call SKIP = ofExisting(change("skip", "Skip one value", "'position':'1:0'",
            call -> call.run(OperatorCalls.skip(call.value()))))
            .describedAs("Moves the consumer past the value at which it is stuck, and ends the owner's epoch. For a"
                    + " parked value, it forgets the value.")
            .parameter(VALUE.required())
            .problem(409, "The value is neither in the way nor parked",
                    "the consumer 'billing' is not stuck at 42:7, and has not parked it", CONFLICT);

    private static final Call RETRY = ofExisting(change("retry", "Have parked values tried again", "",
            call -> call.run(OperatorCalls.retry(call.value()))))
            .describedAs("Makes one parked value due, or all of them. The owner learns that at its next renewal.")
            .parameter(VALUE)
            .problem(409, "No such value is parked", "the consumer 'billing' has parked no value", CONFLICT);

    static final List<Call> ALL = List.of(STATE, CLAIM, RENEW, RELEASE, PARK, UNPARK, RESET, DELETE, SKIP, RETRY);

    private ConsumerApi() {}

    private static Call change(String verb, String summary, String members, Step step) {
        String example = "{'name':'billing'" + (members.isEmpty() ? "" : ",") + members + "}";
        return answered(new Call("POST", PATH + verb, verb + "Consumer", summary))
                .takes(HttpRole.SUBMITTER).limitedByHandler()
                .curl("curl -H 'Content-Type: application/json' -d '" + example.replace('\'', '"') + "' {learner}"
                        + PATH + verb)
                .parameter(text(BODY, "name", NAME).required()).body(new Content(Call.JSON, null, example))
                .problem(504, "Nobody knows: it may be decided",
                        "this learner has not delivered the change within 3000 ms. It may be decided, or may yet be;"
                                + " repeat the call.",
                        UNKNOWN)
                .handledBy(served -> request -> {
                    ConsumerRequest call = new ConsumerRequest(request, served.learner());
                    call.audit();
                    request.rights().requireConsumer(Access.WRITE, call.consumer());
                    request.requireOnlyDeclared();
                    call.answer(step.take(call));
                });
    }

    private static Call answered(Call call) {
        return call.at(LEARNER)
                .response(200, "The consumer", json(ConsumerOwnership.class,
                        "{'logId':'0a0b0c0d0e0f1011','name':'billing','position':'42:8','owner':'shop-1/7f3a',"
                                + "'leaseMillis':10000," + OF_OWNER + ",'generation':1767323045677,'parked':[]}"))
                .problem(400, "A parameter is wrong, or not known",
                        "the name of the consumer '' has 0 bytes; must have 1 to 255", BAD_REQUEST)
                .problem(503, "This learner cannot find the end of the log; ask again, or ask another",
                        "within 3000 ms only 1 of the 2 required acceptors told this learner what they accepted",
                        NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE);
    }

    private static Call ofExisting(Call call) {
        return call.problem(404, "There is no such consumer", "there is no consumer 'billing'", NOT_FOUND);
    }

    private static Call withFault(Parameter position, Call call) {
        return call.parameter(position).parameter(text(BODY, "stream", "A stream of the value"))
                .parameter(text(BODY, "error", "The type of the error, in at most 255 bytes. It stays in the log"))
                .parameter(text(BODY, "message", "The error's message. Learners hold its first "
                        + FailureMessages.LENGTH_MAX + " characters, only in memory"))
                .parameter(flag(BODY, "hung", "The handler does not return"))
                .parameter(integer(BODY, "attempts", "How often the value was tried"));
    }
}
