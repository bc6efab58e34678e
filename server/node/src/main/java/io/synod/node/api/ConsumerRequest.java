package io.synod.node.api;

import io.synod.cluster.TimeGate;
import io.synod.cluster.key.HttpRole;
import io.synod.node.http.Parameter;
import io.synod.node.http.Request;
import io.synod.node.learner.LearnerPart;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.policy.ownership.ConsumerCall;
import io.synod.node.policy.ownership.OperatorCalls;
import io.synod.node.policy.ownership.OwnerCalls;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadCursor;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.ReadProblems;
import io.synod.node.reading.StreamChecks;
import io.synod.protocol.LogId;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.protocol.stream.StreamLimits;
import io.synod.read.ReadRequest;
import io.synod.response.ConsumerOwnership;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the parameters of a call of {@link ConsumerApi}. A wrong one throws {@link ProblemException}. */
record ConsumerRequest(Request request, LearnerPart learner) {

    ConsumerOwnership run(ConsumerCall call) throws IOException, InterruptedException {
        return learner.calls().consumerCalls().run(consumer(), call);
    }

    /** Runs a call that may report a fault, and keeps the fault's message. */
    ConsumerOwnership report(ConsumerCall call) throws IOException, InterruptedException {
        return keepMessage(faultOfMessage(), run(call));
    }

    ConsumerOwnership reset() throws IOException, InterruptedException {
        ConsumerCall reset = OperatorCalls.reset(target());
        return learner.calls().consumerCalls().run(admittedConsumer(), reset);
    }

    ConsumerOwnership park() throws IOException, InterruptedException {
        request.share().admitParked(consumer(), value());
        return report(OwnerCalls.park(epoch(), fault()));
    }

    /** Renews a lease, and keeps the message of its fault. */
    ConsumerOwnership renew() throws IOException, InterruptedException {
        return keepMessage(faultOfMessage(),
                learner.calls().consumerCalls().renew(consumer(), epoch(), faultIfAny(),
                        learner.calls().leaseSender()::tell));
    }

    private @Nullable ConsumerFault faultOfMessage() throws IOException, InterruptedException {
        return request.text("message").isEmpty() ? null : fault();
    }

    private ConsumerOwnership keepMessage(@Nullable ConsumerFault fault, ConsumerOwnership response)
            throws IOException {
        if (fault != null) {
            learner.calls().failureMessages().report(response, fault, request.text("message"));
        }
        return response;
    }

    /** Answers with as much of the failures as the caller may see. */
    void answer(ConsumerOwnership consumer) throws IOException {
        request.json(learner.calls().failureMessages().shown(consumer, request.rights()::mayReadStream));
    }

    /** Says in the audit log what is asked. The name comes last, since a long line is cut. */
    void audit() throws IOException {
        StringBuilder asked = new StringBuilder();
        for (Parameter parameter : Objects.requireNonNull(request.call()).parameters()) {
            String name = parameter.name();
            if (List.of("from", "log", "position").contains(name) && request.find(name) != null) {
                asked.append(name).append('=').append(request.text(name)).append(' ');
            }
        }
        request.audit(asked + "name=" + consumer());
    }

    String consumer() throws IOException {
        return name("consumer", request.text("name"));
    }

    /** Returns the consumer of a call that creates it if it is missing. */
    String admittedConsumer() throws IOException {
        request.share().admitConsumer(consumer());
        return consumer();
    }

    String owner() throws IOException {
        return name("owner", request.text("owner"));
    }

    private static String name(String kind, String name) {
        var unused = ReadParameters.checked("", () -> StreamLimits.name(kind, name));
        return name;
    }

    long epoch() throws IOException {
        return request.number("epoch");
    }

    int leaseMillis() throws IOException {
        int millis = Objects.requireNonNullElse(request.integer("leaseMillis"), StreamLimits.LEASE_MILLIS_DEFAULT);
        if (millis < StreamLimits.LEASE_MILLIS_MIN || millis > StreamLimits.LEASE_MILLIS_MAX) {
            throw ProblemException.badRequest("leaseMillis is '" + millis + "'; must be between "
                    + StreamLimits.LEASE_MILLIS_MIN + " and " + StreamLimits.LEASE_MILLIS_MAX);
        }
        return millis;
    }

    /** Returns the position of a value; {@link LogPosition#NOWHERE} if an optional one is not given. */
    LogPosition value() throws IOException, InterruptedException {
        String text = request.find("position");
        if (text == null) {
            return LogPosition.NOWHERE;
        }
        LogPosition position = LogPosition.parse(text);
        if (position == null || position.index() == Integer.MAX_VALUE) {
            throw ProblemException.badRequest("position must be " + LogPosition.ALLOWED);
        }
        if (position.instance() > learner.log().last()) {
            new StreamChecks(learner).awaitPresent();
        }
        return withinTheLog(position);
    }

    private LogPosition withinTheLog(LogPosition position) {
        LogPosition end = LogPosition.atStartOf(learner.log().last() + 1);
        if (end.isBefore(position)) {
            throw ProblemException.badRequest("the position " + position + " lies beyond the end of the log, which is "
                    + end + "; use the position that a read gave");
        }
        return position;
    }

    /** Returns the fault that an owner reports; null if it reports none. */
    @Nullable
    ConsumerFault faultIfAny() throws IOException, InterruptedException {
        return request.text("error").isEmpty() && !request.flag("hung") ? null : fault();
    }

    ConsumerFault fault() throws IOException, InterruptedException {
        try {
            return new ConsumerFault(value(), request.text("stream"), request.text("error"), request.flag("hung"),
                    Math.max(1, Objects.requireNonNullElse(request.integer("attempts"), 1)));
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest(e);
        }
    }

    /** Returns where a reset puts the consumer. */
    LogPosition target() throws IOException, InterruptedException {
        String text = request.text("from");
        if (TimeGate.at(text) != null) {
            request.rights().requireForAllNames(HttpRole.READER, "search the whole log for a time");
        }
        new StreamChecks(learner).awaitPresent();
        DeliveredLog log = learner.log();
        LogPosition position = text.equals("earliest") ? log.cluster().keptPosition(LogPosition.NOWHERE)
                : new ReadCursor(log, ReadRequest.of(ReadParameters.startOf(text), LogId.UNKNOWN, List.of()), false)
                        .position();
        ReadProblems.requireSameLog(log, request.find("log"), position);
        return withinTheLog(log.cluster().keptPosition(position));
    }
}
