package io.synod.node.api;

import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.integer;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.node.http.Parameter.texts;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.DAMAGED;
import static io.synod.response.ProblemType.FENCED;
import static io.synod.response.ProblemType.FOREIGN_ORIGIN;
import static io.synod.response.ProblemType.GONE;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NO_QUORUM;
import static io.synod.response.ProblemType.OTHER_LOG;
import static io.synod.response.ProblemType.OVERLOADED;
import static io.synod.response.ProblemType.STOPPED;
import static io.synod.response.ProblemType.UNAVAILABLE;

import io.synod.cluster.key.Grant.Kind;
import io.synod.node.access.Rights;
import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.http.Parameter;
import io.synod.node.http.Request;
import io.synod.node.learner.LearnerPart;
import io.synod.node.reading.ReadPosition;
import io.synod.node.reading.ReaderBudget;
import io.synod.node.reading.StreamPages;
import io.synod.node.reading.ValuePages;
import io.synod.node.schema.RecordJson;
import io.synod.protocol.stream.StreamLimits;
import io.synod.response.ConsumerList;
import io.synod.response.ValuePage;
import java.io.IOException;
import java.util.List;

/** The calls that read the delivered log. */
public final class ReadApi {

    private static final String FROM_PATTERN =
            "^(earliest|latest|[0-9]+(:[0-9]+)?|[0-9]{4}-[0-9]{2}-[0-9]{2}(T.+)?)$";

    private static final Parameter STREAM = texts("stream",
            "Only the values of this stream, or with an asterisk at its end of"
                    + " all streams that begin so; up to 16 times.")
            .with("maxItems", 16).example(List.of("booking-*"));

    private static final Parameter HEADER = texts("header",
            "Only the values with this header, as NAME:TEXT. If it is repeated, a value needs each name, with any of"
                    + " the texts for that name.")
            .example(List.of("type:Booked"));

    private static final Parameter SESSION = text(QUERY, "client", "Only the values of this session.")
            .with("pattern", "^[0-9]+/[0-9]+$").example("17/2");

    static final Parameter LINEARIZABLE = flag(QUERY, "linearizable",
            "By default the learner first waits, for up to " + ReadPosition.PAGE_WAIT_MILLIS + " ms, until it has all"
                    + " that was acknowledged anywhere before the request. With false it answers from what it has"
                    + " delivered: that needs no quorum, and may lack acknowledged values and erasures.");
    static final String NO_READ_INDEX = "This learner cannot confirm that it has all that was acknowledged, as at"
            + " GET /api/position";
    static final String NO_QUORUM_DETAIL =
            "within 3000 ms only 1 of the 2 required acceptors told this learner what they accepted";

    static final Parameter CONSUMER = text(QUERY, "consumer", "The consumer whose owner reads; only with epoch.");
    static final Parameter EPOCH = number(QUERY, "epoch",
            "The epoch that the claim of that consumer has given. The read gets no value that was delivered after"
                    + " the epoch has ended.")
            .with("minimum", 1);

    public static final Call VALUES = new Call("GET", "/api/values", "readValues", "Read delivered values")
            .at(LEARNER).limitedBy(request -> request.rights().requireRead(request.query()))
            .describedAs("A page of the log, or with Accept: application/x-ndjson a line for each value: a range, or"
                    + " with follow=true the log as it grows. The last line is an object with the member problem if"
                    + " the response breaks off. Lines have the header Synod-Complete: false if they were to begin with"
                    + " values that retention has dropped. A page and a range are linearizable by default, and lines"
                    + " with follow=true are not.")
            .curl("curl '{learner}/api/values?from=1&limit=10'",
                    "curl -N -H 'Accept: application/x-ndjson' '{learner}/api/values?follow=true'",
                    "curl '{learner}/api/values?stream=booking-17&order=newest&limit=1'")
            .parameter(text(QUERY, "from",
                    "Where to begin: an instance (42), a position (42:7), a time of the log"
                            + " (2026-12-24T18:00:00Z), a day in UTC, earliest or latest."
                            + " By default earliest, with"
                            + " follow=true or order=newest latest. With linearizable=false, a page without it begins"
                            + " with what this learner holds, even if the cluster keeps more.")
                    .with("pattern", FROM_PATTERN).example("42:7"))
            .parameter(STREAM).parameter(HEADER)
            .parameter(text(QUERY, "order",
                    "Only for a page, and with none of wait, client and to: newest reads backwards, the"
                            + " values before from.")
                    .with("enum", List.of("oldest", "newest")).with("default", "oldest"))
            .parameter(number(QUERY, "limit",
                    "How many values at most: of a page 100 by default and 10000 at most, of lines any"
                            + " number. The rest of an append may exceed it.")
                    .with("minimum", 1).example(100))
            .parameter(integer(QUERY, "wait",
                    "Only for a page: for how many milliseconds an empty page is held back until there is"
                            + " a value.")
                    .with("minimum", 0).with("maximum", ValuePages.WAIT_MILLIS_MAX).with("default", 0))
            .parameter(text(QUERY, "to",
                    "The last instance (42), time of the log (2026-12-24T18:00:00Z) or day in UTC (2026-12-24) to"
                            + " include.")
                    .with("pattern", "^([0-9]+|[0-9]{4}-[0-9]{2}-[0-9]{2}(T.+)?)$"))
            .parameter(flag(QUERY, "follow", "Only for lines: continue as values are delivered.")
                    .with("default", false))
            .parameter(SESSION)
            .parameter(text(QUERY, "log", "The id of the log that the position is one of; another log is refused.")
                    .example("0a0b0c0d0e0f1011"))
            .parameter(LINEARIZABLE).parameter(CONSUMER).parameter(EPOCH)
            .response(200, "A page, or lines",
                    json(ValuePage.class,
                            "{'logId':'0a0b0c0d0e0f1011','values':[{'instance':42,'index':7,'session':'17/2',"
                                    + "'number':5,'value':'ab','time':'2026-01-02T03:04:05.678Z',"
                                    + "'streams':['booking-17'],'headers':{'type':'Booked'}}],'next':'43:0',"
                                    + "'firstInstance':1,'lastInstance':42,'complete':true,'erased':false,"
                                    + "'lastErasure':0,'readIndex':42}"),
                    new Content(ValueLines.MEDIA_TYPE, JsonSchemas.StreamLine.class,
                            "{'instance':42,'index':7,'session':'17/2','number':5,'value':'ab',"
                                    + "'logId':'0a0b0c0d0e0f1011'}"))
            .problem(400, "A parameter is wrong, or not known", "limit is '0'; must be between 1 and 10000",
                    BAD_REQUEST)
            .problem(403, "A page of a foreign origin, where paxos.learner.allowed-origins allows some",
                    "pages of https://elsewhere.example may not do this here; paxos.learner.allowed-origins allows"
                            + " GET and POST to an origin",
                    FOREIGN_ORIGIN)
            .problem(409, "The position is one of another log, or the epoch has ended",
                    "this learner delivers log 0a0b0c0d0e0f1011, but the position belongs to log 0000000000000001",
                    OTHER_LOG, FENCED)
            .problem(410, "The position is not retained any more",
                    "what was delivered at 4:0 is not retained any more; the first retained instance is 5; there is"
                            + " no checkpoint",
                    GONE)
            .withMembers("{'firstInstance':5,'checkpoint':null}")
            .problem(429, "The memory for readers is used up, or too many subscribers are connected",
                    ReaderBudget.REFUSAL, OVERLOADED)
            .problem(500, "This learner cannot read what it stored at the position any more",
                    "instances 42 to 44 are lost at every learner; the log continues at 45", DAMAGED)
            .withMembers("{'damagedInstance':42,'damagedFrom':42,'continuesAt':45,'lost':true}")
            .problem(503, NO_READ_INDEX + "; or the read needs the beginning, and this learner holds less than the"
                    + " cluster. Ask another learner.",
                    NO_QUORUM_DETAIL, NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE)
            .handledBy(served -> new ValueReads(served.learner().log(), served.learner().calls().readIndexes()::await,
                    served.subscribers(), ValueReads.IDLE));

    /** Each server binds this call to its own WebSocket. */
    public static final Call WEB_SOCKET = new Call("GET", "/ws/values", "subscribe", "Subscribe by WebSocket")
            .at(LEARNER).limitedBy(request -> request.rights().requireRead(request.query()))
            .describedAs("Every delivered value in order: a text frame of JSON each, or with the subprotocol"
                    + " synod.binary.v1 binary batches; those of synod.binary.v2 also have times, streams and"
                    + " headers. If the read was to begin with values that retention has dropped, the handshake's"
                    + " response has the header Synod-Complete: false, and the first frame says so too."
                    + " docs/build/applications.md lists the close codes.")
            .parameter(text(QUERY, "from",
                    "Where to begin: an instance (42), a position (42:7), a time of the log"
                            + " (2026-12-24T18:00:00Z), a day in UTC, earliest or latest."
                            + " By default latest.")
                    .with("pattern", FROM_PATTERN).example("42:7"))
            .parameter(STREAM).parameter(HEADER)
            .parameter(SESSION)
            .parameter(text(QUERY, "log", "The id of the log that the position is one of.")
                    .example("0a0b0c0d0e0f1011"))
            .parameter(flag(QUERY, "progress",
                    "Also tells how far the log was searched when no value is for this reader: a frame"
                            + " {\"next\":43,\"logId\":\"...\"} says that everything before that instance"
                            + " was sent.")
                    .with("default", false))
            .parameter(NodeApi.TICKET).parameter(CONSUMER).parameter(EPOCH)
            .webSocket(null, JsonSchemas.ValuesFrame.class)
            .problem(400, "A parameter is wrong, or not known, or the request is for no WebSocket",
                    "from is 'x'; must be an instance from 1, or an instance, a colon and an index, such as 42 or"
                            + " 42:7, or earliest, or latest",
                    BAD_REQUEST)
            .problem(403, "A page of a foreign origin",
                    "pages of https://elsewhere.example may open no WebSocket here; paxos.learner.allowed-origins"
                            + " allows them",
                    FOREIGN_ORIGIN)
            .problem(409, "Another log, or the epoch has ended",
                    "this learner delivers log 0a0b0c0d0e0f1011, but the position belongs to log 0000000000000001",
                    OTHER_LOG, FENCED)
            .problem(503, "As many are connected as may be, or this learner lacks the cluster's beginning",
                    "there are 4096 subscribers, and no more are taken (paxos.learner.subscribers-max)", OVERLOADED,
                    UNAVAILABLE);

    static final Call POSITION = new Call("GET", "/api/position", "readPosition",
            "Ask for a position to read at")
            .at(LEARNER).revealsNoNames()
            .describedAs("Answered when this learner has delivered all that was delivered anywhere, or acknowledged,"
                    + " before the request came. So who has applied the log up to the instance answers a read from"
                    + " their own state, and misses nothing that anybody had seen before (linearizable). No entry is"
                    + " added to the log; requests that come together wait for one question to the acceptors.")
            .curl("curl {learner}/api/position")
            .parameter(integer(QUERY, "wait", "For how many milliseconds the learner waits for a quorum at most.")
                    .with("minimum", 1).with("maximum", ReadPosition.WAIT_MILLIS_MAX)
                    .with("default", ReadPosition.WAIT_MILLIS_DEFAULT))
            .response(200, "The log, and the last instance that is delivered here; 0 while the log is empty",
                    json(ReadPosition.class, "{'log':'0a0b0c0d0e0f1011','instance':42}"))
            .problem(400, "A parameter is wrong, or not known", "wait is '0'; must be between 1 and 60000",
                    BAD_REQUEST)
            .problem(503,
                    "No position in time, since too few acceptors answered; or this learner lacks what they have"
                            + " accepted (not-delivered), or delivers no more (stopped), or is about to end"
                            + " (unavailable). Ask again, or another learner.",
                    "within 10000 ms only 1 of the 2 required acceptors told this learner what they accepted",
                    NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE)
            .linearizable().handledBy(served -> request -> request.json(ReadPosition
                    .await(served.learner().calls().readIndexes(), request.query(), request.exchange().readIndex())));

    static final Call STREAMS = new Call("GET", "/api/streams", "listStreams", "List the streams")
            .at(LEARNER).limitedByHandler()
            .describedAs("A page of the streams that have a retained value, each with the position and the time of"
                    + " its last value. The page covers all that was acknowledged before the request.")
            .curl("curl '{learner}/api/streams?prefix=booking-&limit=10'")
            .parameter(text(QUERY, "prefix",
                    "Only the streams whose names begin so. One asterisk at the end is ignored.").example("booking-"))
            .parameter(text(QUERY, "after", "Only the streams after this name: the next of the page before.")
                    .example("booking-16"))
            .parameter(integer(QUERY, "limit", "How many streams at most.")
                    .with("minimum", 1).with("maximum", StreamLimits.LISTED_MAX)
                    .with("default", StreamLimits.LISTED_DEFAULT))
            .parameter(LINEARIZABLE)
            .response(200, "A page of streams",
                    json(StreamPages.Page.class,
                            "{'streams':[{'name':'booking-17','position':'42:7','time':'2026-01-02T03:04:05.678Z'}],"
                                    + "'next':'booking-17','logId':'0a0b0c0d0e0f1011','lastInstance':42,"
                                    + "'complete':true,'readIndex':42}"))
            .problem(400, "A parameter is wrong, or not known", "limit is '0'; must be between 1 and 1000",
                    BAD_REQUEST)
            .problem(500, "This learner cannot read an instance, so it does not know all streams",
                    "instances 42 to 44 are lost at every learner; the log continues at 45", DAMAGED)
            .withMembers("{'damagedInstance':42,'damagedFrom':42,'continuesAt':45,'lost':true}")
            .problem(503,
                    "The index of streams does not cover the log yet, or a linearizable page got no position, as at"
                            + " GET /api/position, or this learner holds less than the cluster."
                            + " Ask again, or another learner.",
                    "the index of streams is being built at this learner, and has reached instance 17 of 42; ask"
                            + " again, or ask another learner",
                    UNAVAILABLE, NO_QUORUM, NOT_DELIVERED, STOPPED)
            .handledBy(served -> {
                StreamPages pages = new StreamPages(served.learner().log(), served.learner().index());
                return new BudgetedResponses(served.subscribers().budget(), Call.JSON, request -> RecordJson.bytes(
                        pages.page(request.query(), request.rights(), served.learner().calls().readIndexes()::await)));
            });

    static final Call CONSUMERS = new Call("GET", "/api/consumers", "listConsumers", "List the consumers")
            .at(LEARNER).limitedByHandler()
            .describedAs("Each named position, how far it is behind at this learner, its owner and its last failure."
                    + " POST /api/appends moves consumers.")
            .curl("curl {learner}/api/consumers")
            .parameter(LINEARIZABLE)
            .response(200, "The consumers",
                    json(ConsumerList.class,
                            "{'logId':'0a0b0c0d0e0f1011','consumers':[{'name':'billing','position':'42:8',"
                                    + "'movedAt':'2026-01-02T03:04:05.678Z','instancesBehind':3,'valuesBehind':17,"
                                    + "'retained':true,'retentionUsed':0.001}]}"))
            .problem(400, "A parameter is wrong", "linearizable is 'x'; must be true or false", BAD_REQUEST)
            .problem(503, NO_READ_INDEX, NO_QUORUM_DETAIL, NO_QUORUM, NOT_DELIVERED, STOPPED, UNAVAILABLE)
            .handledBy(served -> request -> {
                awaitReadable(served.learner(), request);
                ConsumerList all = served.learner().calls().consumers().list();
                Rights rights = request.rights();
                request.json(new ConsumerList(all.logId(), served.learner().calls().failureMessages().shown(
                        all.consumers().stream().filter(one -> rights.mayRead(Kind.CONSUMER, one.name())).toList(),
                        rights::mayReadStream)));
            });

    static final List<Call> ALL = List.of(VALUES, WEB_SOCKET, POSITION, STREAMS, CONSUMERS);

    private ReadApi() {}

    /** Waits until a learner has all that was acknowledged, unless {@link #LINEARIZABLE} asks for less. */
    static void awaitReadable(LearnerPart learner, Request request) throws IOException, InterruptedException {
        if (request.find(LINEARIZABLE.name()) == null || request.flag(LINEARIZABLE.name())) {
            var unused = ReadPosition.awaitReadable(learner.calls().readIndexes()::await, learner.log());
        }
    }
}
