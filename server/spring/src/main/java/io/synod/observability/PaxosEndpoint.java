package io.synod.observability;

import com.fasterxml.jackson.annotation.JsonValue;
import io.synod.node.report.NodeReport;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;

/** {@code GET /actuator/paxos} ({@link NodeReport}). */
@Endpoint(id = "paxos")
public final class PaxosEndpoint {

    /** Only as the body of an operation is the report written by the endpoints' mapper. */
    public record Body(@JsonValue NodeReport.Descriptor report) implements OperationResponseBody {}

    private final NodeReport report;

    public PaxosEndpoint(NodeReport report) {
        this.report = report;
    }

    @ReadOperation
    public Body paxos() {
        return new Body(report.describe());
    }
}
