package io.synod.cli.cluster;

import io.synod.cluster.RetentionLimits;
import io.synod.protocol.NodeType;
import io.synod.protocol.RoleType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs each process of a local cluster as the installed service of its type.
 *
 * @param archive what starts are speeded up with; null to do without
 * @param retention the limits that learners are told
 */
public record ServiceLaunch(Installation installation, DataDirectory data, ClusterPlan plan,
        @Nullable ClassArchive archive, RetentionLimits retention) implements Launch {

    /** {@link ProcessHome} and {@link OtherCluster} look for these arguments, also in processes of earlier releases. */
    static final String PLAN = "--spring.config.additional-location=";
    static final String HTTP_PORT = "--server.port=";

    @Override
    public List<String> command(ServiceName service, String token) {
        List<String> command = new ArrayList<>(Launch.java(service, token));
        command.addAll(installation.program(service.type(), archive));
        command.add(PLAN + data.planFile().toUri());
        command.add("--paxos.id=" + service.id());
        command.add(HTTP_PORT + plan.httpPort(service));
        if (plan.sealed()) {
            command.add("--paxos.security.key-file=" + data.keyFile(service.type()));
        }
        command.addAll(data.protection().serviceArguments(service.type()));
        if (service.type() == NodeType.CLIENT) {
            command.add("--paxos.transport.port=" + plan.udpPort(service));
        }
        if (service.type().hosts(RoleType.ACCEPTOR)) {
            command.add("--paxos.acceptor.data-directory=" + data.storeDirectory(service));
        }
        if (service.type().hosts(RoleType.LEARNER) && service.type() != NodeType.CLIENT) {
            int clientPort = plan.httpPort(ClusterPlan.CLIENT_SERVICE);
            if (plan.hasClientService()) {
                command.add("--paxos.learner.client-services=" + ClusterPlan.HOST + ":" + clientPort);
            } else if (service.id() == 0) {
                command.add("--paxos.client.http-port=" + clientPort);
            }
            command.add("--paxos.learner.data-directory=" + data.learnerDirectory(service));
            retention.toProperties().forEach((name, value) -> command.add("--" + name + "=" + value));
        }
        if (plan.isTrimmer(service)) {
            command.add("--paxos.learner.can-trim=true");
        }
        return command;
    }
}
