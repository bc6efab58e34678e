package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Rest;
import io.synod.cluster.ServiceCalls;
import io.synod.udp.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Asks services what they say of themselves: those of this host by their ports, others by their addresses. One that does not answer
 * in time says nothing.
 */
final class LocalServices {

    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final String PAXOS = "/actuator/paxos";
    private static final String READINESS = "/actuator/health/readiness";

    /** Makes something of what a service says. */
    interface Reader<T> {
        /**
         * Takes the answers.
         *
         * @param ready whether it says that it is ready
         * @param view its {@code paxos} view; null if it gives none
         */
        T read(boolean ready, @Nullable JsonNode view);
    }

    private final ServiceCalls calls;
    private final Duration wait;

    /** @param wait how long to wait for an answer */
    LocalServices(ServiceCalls calls, Duration wait) {
        this.calls = calls;
        this.wait = wait;
    }

    /** Gets a path of a service; null if nobody answers there in time. */
    Rest.@Nullable Answer get(int port, String path) {
        return get(here(port), path);
    }

    private Rest.@Nullable Answer get(PeerAddress service, String path) {
        try {
            return rest(service).get(path, wait);
        } catch (IOException _) {
            return null;
        }
    }

    /** Posts JSON, otherwise as {@link #get}. */
    Rest.@Nullable Answer post(int port, String path, String json) {
        try {
            return rest(here(port)).post(path, json, wait);
        } catch (IOException _) {
            return null;
        }
    }

    private static PeerAddress here(int port) {
        return new PeerAddress(ClusterPlan.HOST, port);
    }

    private Rest rest(PeerAddress service) {
        return new Rest("the service", service, calls);
    }

    /** As {@link #state(PeerAddress, Reader)}, of the service at a port of this host. */
    <T> T state(int port, Reader<T> reader) {
        return state(here(port), reader);
    }

    /**
     * Asks a service for its view and whether it is ready.
     *
     * @throws CommandFailure if it asks for another token
     */
    <T> T state(PeerAddress service, Reader<T> reader) {
        Rest.Answer answer = get(service, PAXOS);
        return answer == null ? reader.read(false, null) : reader.read(isReady(service), view(service, answer));
    }

    /**
     * Returns the {@code paxos} view of the service at a port; null if it does not answer.
     *
     * @throws CommandFailure if it asks for another token
     */
    @Nullable
    JsonNode paxos(int port) {
        Rest.Answer answer = get(port, PAXOS);
        return answer == null ? null : view(here(port), answer);
    }

    private static @Nullable JsonNode view(PeerAddress service, Rest.Answer answer) {
        if (answer.status() == UNAUTHORIZED || answer.status() == FORBIDDEN) {
            throw new CommandFailure(ExitStatus.REFUSED, "the service at " + service + " asks for "
                    + (answer.status() == FORBIDDEN ? "another" : "a") + " token; " + ServiceCalls.TOKEN_FILE
                    + " names the file with one of the role reader");
        }
        return answer.isOk() ? answer.body() : null;
    }

    /** Returns whether the service at a port says that it is ready. */
    boolean isReady(int port) {
        return isReady(here(port));
    }

    /** Returns whether the service at a port has started: it is ready, or says that it was removed, and so never will be by itself. */
    boolean hasStarted(int port) {
        Rest.Answer answer = get(port, READINESS);
        return answer != null && (answer.isOk()
                || answer.body().path("components").path("removal").path("status").asString("")
                        .equals("OUT_OF_SERVICE"));
    }

    private boolean isReady(PeerAddress service) {
        Rest.Answer answer = get(service, READINESS);
        return answer != null && answer.isOk();
    }
}
