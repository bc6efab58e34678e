package io.synod.node.api;

import static io.synod.node.http.Call.Content.bytes;
import static io.synod.node.http.Call.Content.json;
import static io.synod.node.http.Parameter.In.BODY;
import static io.synod.node.http.Parameter.In.HEADER;
import static io.synod.node.http.Parameter.In.PATH;
import static io.synod.node.http.Parameter.In.QUERY;
import static io.synod.node.http.Parameter.flag;
import static io.synod.node.http.Parameter.integer;
import static io.synod.node.http.Parameter.number;
import static io.synod.node.http.Parameter.text;
import static io.synod.protocol.RoleType.ACCEPTOR;
import static io.synod.protocol.RoleType.LEARNER;
import static io.synod.protocol.RoleType.PROPOSER;
import static io.synod.response.ProblemType.BAD_REQUEST;
import static io.synod.response.ProblemType.CANNOT_REJOIN;
import static io.synod.response.ProblemType.DAMAGED;
import static io.synod.response.ProblemType.MAY_NOT_TRIM;
import static io.synod.response.ProblemType.MEMBERS_STAY;
import static io.synod.response.ProblemType.NOT_DELIVERED;
import static io.synod.response.ProblemType.NOT_FOUND;
import static io.synod.response.ProblemType.NOT_HANDED_OVER;
import static io.synod.response.ProblemType.NO_QUORUM;
import static io.synod.response.ProblemType.NO_STORE;
import static io.synod.response.ProblemType.STOPPED;
import static io.synod.response.ProblemType.TRIM_BLOCKED;
import static io.synod.response.ProblemType.UNKNOWN;

import io.synod.node.http.Call;
import io.synod.node.http.Call.Content;
import io.synod.node.proposer.LeaderCalls;
import io.synod.response.BackupManifest;
import io.synod.response.Members;
import io.synod.response.ProposedChange;
import io.synod.response.RejoinStatus;
import io.synod.response.TrimResult;
import java.util.List;

/** The calls with which operators and the command line change a cluster. */
public final class OperatorApi {

    private static final String CANNOT_RESTART = "it cannot stop its node and start it again in a new log";

    public static final Call TRIM = new Call("POST", "/actuator/trim", "trim",
            "Have acceptors forget what learners hold")
            .at(LEARNER).strict()
            .describedAs("Acceptors trim what is at or below the instance, if the trim quorum of learners holds it.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"instance\":42}' {learner}/actuator/trim")
            .parameter(number(BODY, "instance", "The last instance to drop").with("minimum", 1).required())
            .parameter(text(BODY, "exclude",
                    "The ids of learners that are gone, with commas between them: acceptors that have"
                            + " missed one for paxos.learner.exclude-after do not wait for it until it"
                            + " reports again"))
            .body(new Content(Call.JSON, null, "{'instance':42}"))
            .response(200, "How far each acceptor has trimmed (-1: no answer), and what each learner holds",
                    json(TrimResult.class,
                            "{'instance':42,'acceptors':[42,42,42],'learners':[99,98],'excluded':[],'notExcluded':[]}"))
            .problem(400, "No such instance", "instance is '0'; must be a whole number from 1", BAD_REQUEST)
            .problem(403, "This learner may not",
                    "learner 1 may not ask for a trim; paxos.learner.can-trim=true allows it", MAY_NOT_TRIM)
            .problem(409, "A learner does not hold it yet",
                    "acceptors cannot trim up to instance 42: learner 1 holds only up to instance 40. The request"
                            + " stands: they trim as learners come to hold it",
                    TRIM_BLOCKED)
            .withMembers("{'blocking':[1],'acceptors':[0,0,0],'learners':[99,40],'excluded':[],'notExcluded':[]}")
            .problem(503, "Too few acceptors answered",
                    "too few acceptors answered; those that got the request trim when the learners hold instance 42",
                    NO_QUORUM)
            .handledBy(served -> request -> request.json(
                    served.learner().calls().trims().trim(request.text("instance"), request.find("exclude"),
                            request::audit)));

    public static final Call MEMBERS = new Call("GET", "/actuator/members", "listMembers", "List the members")
            .at(PROPOSER)
            .describedAs("The newest membership that this proposer knows.")
            .curl("curl http://PROPOSER/actuator/members")
            .response(200, "The members",
                    json(Members.class,
                            "{'number':1,'level':3,'start':1,'quorums':{'acceptors':1,'phase1':1,'phase2':1},"
                                    + "'trimQuorum':1,'acceptors':[{'node':'replica-0','address':null,"
                                    + "'storageId':'1:75bc93f4dfd29ce9'}],'proposers':[{'node':'replica-0',"
                                    + "'address':null,'storageId':null}],'learners':[{'node':'replica-0',"
                                    + "'address':null,'storageId':null}],'leads':true,'leader':0,'waitsFor':null,"
                                    + "'leaving':[]}"))
            .handledBy(served -> request -> request.json(served.node().proposer().members().members()));

    public static final Call CHANGE_MEMBERS = new Call("POST", "/actuator/members", "changeMembers",
            "Change the members, the quorums or the protocol level")
            .at(PROPOSER).strict()
            .describedAs("At the leader. Answered when the change is proposed; it is complete when GET shows its"
                    + " number and waits for nothing. synod members and synod upgrade use this call.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"remove\":\"acceptor-1\"}'"
                    + " http://PROPOSER/actuator/members")
            .parameter(text(BODY, "put", "The nodes to add or move, as acceptor-3=HOST:PORT with commas between them"))
            .parameter(text(BODY, "remove", "The nodes to remove, as acceptor-1 with commas between them"))
            .parameter(integer(BODY, "phase1",
                    "The quorum of phase 1 after the change; by default it stays, or stays a majority"))
            .parameter(integer(BODY, "phase2", "The same for phase 2"))
            .parameter(integer(BODY, "level", "The protocol level to raise the cluster to"))
            .parameter(flag(BODY, "confirm", "Lets a learner leave with the last copy of a part of the log"))
            .body(new Content(Call.JSON, null, "{'put':'acceptor-3=10.0.0.4:7003','remove':'acceptor-1'}"))
            .response(200, "Proposed", json(ProposedChange.class, "{'number':2}"))
            .problem(400, "A node or an address cannot be read",
                    "'x' is no node; must be a role and an id, such as acceptor-3", BAD_REQUEST)
            .problem(409,
                    "This proposer does not lead, another change is under way, a node is not heard, or the change is"
                            + " not allowed. The member lastCopy is true if only confirm is missing",
                    "the cluster is already as requested: nothing would change",
                    MEMBERS_STAY)
            .handledBy(served -> request -> request.json(served.node().proposer().members().change(request.find("put"),
                    request.find("remove"), request.integer("phase1"), request.integer("phase2"),
                    request.integer("level"), request.flag("confirm"), request::audit)));

    static final Call MOVE_LEADER = new Call("POST", "/actuator/members/leader", "moveLeader",
            "Have the leader hand over to another proposer")
            .at(PROPOSER)
            .describedAs("At the leader, from protocol level 4 on. Answered when that proposer leads. If it does not"
                    + " take over, the leader goes on. synod members lead uses this call.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"leader\":1}'"
                    + " http://PROPOSER/actuator/members/leader")
            .parameter(integer(BODY, "leader", "The id of the proposer or replica that is to lead").with("minimum", 0)
                    .required())
            .body(new Content(Call.JSON, null, "{'leader':1}"))
            .response(200, "That proposer leads", json(LeaderCalls.Leader.class, "{'leader':1}"))
            .problem(400, "No such id", "leader must be the id of a proposer, a whole number from 0", BAD_REQUEST)
            .problem(409,
                    "This proposer does not lead, the protocol level is below 4, or that proposer is no member, is"
                            + " silent or cannot lead",
                    "proposer 1 does not answer", NOT_HANDED_OVER)
            .problem(504, "That proposer was told to lead, and may yet be elected",
                    "proposer 1 was told to lead, but was not elected in time", UNKNOWN)
            .handledBy(served -> request -> request.json(
                    served.node().proposer().leader().moveTo(request.integer("leader"), request::audit)));

    public static final Call STANDING = new Call("GET", "/actuator/rejoin", "readRejoin",
            "Ask whether an acceptor votes")
            .at(ACCEPTOR)
            .describedAs("The status is REJOINING until the change of members of a rejoin is complete.")
            .curl("curl http://ACCEPTOR/actuator/rejoin")
            .response(200, "How the acceptor stands",
                    json(RejoinStatus.class,
                            "{'acceptor':1,'status':'VOTING','reason':'votes in log"
                                    + " 0a0b0c0d0e0f1011','storageId':'1:75bc93f4dfd29ce9','waitsFor':[],'missing':0,"
                                    + "'last':0}"))
            .handledBy(served -> request -> request.json(served.node().acceptor().rejoins().standing()));

    public static final Call REJOIN = new Call("POST", "/actuator/rejoin", "rejoin",
            "Have an acceptor that lost its state rejoin")
            .at(ACCEPTOR)
            .describedAs("Answered at once; the acceptor votes when the leader has made its new store a member."
                    + " Nothing changes if it is rejoining already. synod rejoin uses this call.")
            .curl("curl -X POST http://ACCEPTOR/actuator/rejoin")
            .response(200, "It is rejoining",
                    json(RejoinStatus.class,
                            "{'acceptor':1,'status':'REJOINING','reason':'waits for the"
                                    + " leader','storageId':'1:75bc93f4dfd29ce9','waitsFor':[],'missing':0,'last':0}"))
            .problem(409, "The acceptor is not out, or a rejoin would not help; remedy says what does",
                    "acceptor 1 cannot rejoin: it votes: there is nothing to rejoin", CANNOT_REJOIN)
            .withMembers("{'acceptorStatus':'VOTING','remedy':'NONE'}")
            .handledBy(served -> request -> request.json(served.node().acceptor().rejoins().rejoin()));

    public static final Call BACKUP = new Call("POST", "/actuator/backup", "takeBackup",
            "Take or drop a copy of a learner's data")
            .at(LEARNER).strict()
            .describedAs("The copy is made of links while the learner goes on. Before the response, the learner reads"
                    + " the files that no earlier backup has checked."
                    + " The copy replaces a former copy of its name. Fetch its files, and then drop it. synod backup"
                    + " uses these calls.")
            .curl("curl -H 'Content-Type: application/json' -d '{\"copy\":\"nightly\"}' {learner}/actuator/backup")
            .parameter(text(BODY, "copy",
                    "A name that the caller makes up for its copy: up to 64 letters, digits and hyphens."
                            + " Callers that name none share one copy, without checksums")
                    .with("pattern", "^[A-Za-z0-9-]{0,64}$"))
            .parameter(flag(BODY, "drop", "Drops the copy instead of taking one"))
            .parameter(flag(BODY, "holes", "Accepts a copy that lacks damaged instances, which the response names"))
            .parameter(flag(BODY, "check",
                    "Takes no copy, but reads the whole store at full speed, and waits briefly for its repairs"))
            .body(new Content(Call.JSON, null, "{'copy':'nightly'}"))
            .response(200, "The copy is taken",
                    json(BackupManifest.class,
                            "{'cluster':'synod','learner':0,'log':'0a0b0c0d0e0f1011','first':1,'instance':42,"
                                    + "'continues':'0a0b0c0d0e0f1011:42',"
                                    + "'files':[{'path':'store/identity.properties','bytes':242,"
                                    + "'sha256':'9e92452f139f78a17713e3c714399986678322b9f0a3ede273636158b787de0a'}]}"))
            .response(204, "The copy is dropped, or there was none; or the store is checked")
            .problem(400, "The name is not allowed", "copy is a name of up to 64 letters, digits and hyphens",
                    BAD_REQUEST)
            .problem(409,
                    "This learner keeps nothing on disk; or it is no member (stopped), has stored nothing yet"
                            + " (not-delivered), or its store is damaged (damaged)",
                    "this learner keeps its log in memory (paxos.learner.storage)", NO_STORE, STOPPED, NOT_DELIVERED,
                    DAMAGED)
            .handledBy(served -> new BackupHandlers(served.learner())::takeOrDrop);

    public static final Call BACKUP_FILE = new Call("GET", "/actuator/backup/{path...}", "fetchBackupFile",
            "Fetch a file of a copy")
            .at(LEARNER)
            .describedAs("The copy must have been taken by POST /actuator/backup.")
            .curl("curl -O '{learner}/actuator/backup/store/identity.properties?copy=nightly'")
            .parameter(text(PATH, "path", "The path of the file as it was listed, with its slashes.")
                    .example("store/identity.properties"))
            .parameter(text(QUERY, "copy", "The name of the copy.").example("nightly"))
            .response(200, "The file", bytes(Call.BYTES))
            .parameter(text(HEADER, "Range", "One range of the file, such as bytes=100-, to resume a download."))
            .response(206, "The range of the file", bytes(Call.BYTES))
            .problem(404, "There is no such copy, or it has no such file",
                    "the copy has no such file, or there is no such copy", NOT_FOUND)
            .problem(409, "The file was damaged after an earlier backup had checked it",
                    "part of what this learner stored cannot be read (store/log/0000000000000000001-7-5f3a9c0e1b2d4f68"
                            + ".segment differs from its checksum): take the copy of another learner",
                    DAMAGED)
            .problem(416, "The range begins after the last byte, as when a finished download is resumed",
                    "the range begins after the last byte; the file has 232 bytes", BAD_REQUEST)
            .handledBy(served -> new BackupHandlers(served.learner())::file);

    /** The steps of a recovery or restore are safe only in their order at all nodes, which the command line keeps. */
    public static final Call CONTINUE = new Call("POST", "/actuator/continue", "continueLog",
            "Take one step into a new log").unpublished().notEmbedded(CANNOT_RESTART)
            .parameter(text(BODY, "step", "check, stage, halt or begin").required())
            .parameter(text(BODY, "continues", "The value of paxos.cluster.continues for the new log").required())
            .parameter(text(BODY, "members", "The members of the new log").required())
            .parameter(integer(BODY, "phase1", "The quorum of phase 1").required())
            .parameter(integer(BODY, "phase2", "The quorum of phase 2").required())
            .parameter(text(BODY, "learner", "What the learner begins with: own, none or backup").required())
            .parameter(number(BODY, "bytes", "The size of the backup that is to come, for the first step"))
            .parameter(integer(BODY, "level", "The protocol level of the new log"))
            .response(200, "After the step stage: the protocol level of the backup")
            .response(204, "Another step is taken");

    public static final Call RESTORE = new Call("PUT", "/actuator/restore", "restoreFile",
            "Take one file of a backup").unpublished().notEmbedded(CANNOT_RESTART).largeBody()
            .parameter(text(QUERY, "file", "The path of the file in the backup").required())
            .parameter(text(QUERY, "sha256", "The SHA-256 of the file, in hexadecimal digits").required())
            .body(bytes(Call.BYTES))
            .response(204, "The file is stored");

    static final List<Call> ALL = List.of(TRIM, MEMBERS, CHANGE_MEMBERS, MOVE_LEADER, STANDING, REJOIN, BACKUP,
            BACKUP_FILE, CONTINUE, RESTORE);

    private OperatorApi() {}
}
