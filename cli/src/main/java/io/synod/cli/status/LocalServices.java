package io.synod.cli.status;

import io.synod.cli.cluster.ClusterPlan;
import io.synod.cli.remote.JsonCalls;
import io.synod.cli.remote.NodeView;
import io.synod.cli.remote.ResponseReader;
import io.synod.cli.remote.Roster;
import io.synod.cli.remote.Surveys;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.http.ServiceCalls;
import io.synod.health.Survey;
import io.synod.response.Health;
import io.synod.udp.address.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Asks services for their state over HTTP. A service on this host is named by its port, and any other service by its
 * address. A service that does not answer in time counts as silent.
 *
 * @param timeout how long to wait for an answer
 */
public record LocalServices(ServiceCalls calls, Duration timeout) {

    private static final int FORBIDDEN = 403;
    private static final String READINESS = "/actuator/health/readiness";

    /** Gets a path of a service; null if nobody answers there in time. */
    public JsonCalls.@Nullable Response get(int port, String path) {
        JsonCalls.Response response = new JsonCalls("the service", here(port), calls).tryGet(path, timeout);
        return response.status() == 0 ? null : response;
    }

    public static PeerAddress here(int port) {
        return new PeerAddress(ClusterPlan.HOST, port);
    }

    /**
     * Asks services for their views and whether they are ready, and returns the answers in the same order.
     *
     * @throws CommandFailure if a service asks for another token
     */
    public List<Survey.Answer<NodeView>> survey(List<PeerAddress> services) {
        List<Survey.Answer<NodeView>> answers;
        try {
            answers = Surveys.of(calls, timeout).ask(services);
        } catch (InterruptedException _) {
            throw Pause.interrupted();
        }
        for (int i = 0; i < answers.size(); i++) {
            requireToken(services.get(i), answers.get(i));
        }
        return answers;
    }

    /**
     * Finds the present members of a cluster, and asks each for its view.
     *
     * @throws CommandFailure if a member asks for another token, or if only a cluster of another name answers
     */
    public Roster roster(ClusterFile cluster) {
        Roster roster = Roster.survey(cluster, calls, timeout);
        roster.members().forEach(member -> requireToken(member.http(), member.answer()));
        return roster.isOfAnotherCluster() ? roster.requireReached() : roster;
    }

    private static void requireToken(PeerAddress service, Survey.Answer<NodeView> answer) {
        if (answer.wantsToken()) {
            throw new CommandFailure(ExitStatus.REFUSED, "the service at " + service + " asks for "
                    + (answer.status() == FORBIDDEN ? "another" : "a") + " token; " + ServiceCalls.TOKEN_FILE
                    + " must name a file with a token of the role reader");
        }
    }

    /** Returns the view of the service at a port; null if it gives none. It fails as {@link #survey} does. */
    public @Nullable NodeView paxos(int port) {
        return survey(List.of(here(port))).getFirst().view();
    }

    /** Returns whether a service has announced that it stops, or answers no more. */
    boolean isStopping(PeerAddress service) {
        JsonCalls.Response info = new JsonCalls("the service", service, calls).tryGet("/actuator/info", timeout);
        return info.status() == 0 || info.body().path("stopping").asBoolean(false);
    }

    /** Returns whether the service at a port is ready, or reports that it was removed and will not become ready. */
    public boolean hasStarted(int port) {
        JsonCalls.Response response = get(port, READINESS);
        return response != null && (response.isOk() || isRemoved(response.as(Health.class)));
    }

    private static boolean isRemoved(Health readiness) {
        Map<String, Object> components = readiness.components();
        Health removal = components == null ? null : ResponseReader.readPart(components.get("removal"), Health.class);
        return removal != null && removal.status().equals("OUT_OF_SERVICE");
    }
}
