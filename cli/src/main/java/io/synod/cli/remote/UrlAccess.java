package io.synod.cli.remote;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cluster.http.ConnectionString;
import io.synod.cluster.http.ServiceCalls;
import io.synod.internal.Failure;
import io.synod.internal.append.Submitter;
import io.synod.internal.attach.Attachment;
import io.synod.internal.read.learner.Learners;
import io.synod.internal.read.learner.WebSocketHandshake;
import io.synod.internal.remote.ChannelEndpoint;
import io.synod.internal.remote.RemoteConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Reaches a cluster as an application does, through one connection that finds another learner by itself. */
final class UrlAccess implements ClusterAccess {

    /** Commands report a lost connection in their own words. The field keeps the logger, and so its level, alive. */
    private static final Logger CONNECTION_LOG = Logger.getLogger(RemoteConnection.class.getName());

    private final Attachment attachment;
    private final JsonCalls learner;

    private UrlAccess(RemoteConnection connection) {
        this.attachment = Attachment.to(connection);
        this.learner = new JsonCalls(new ChannelEndpoint(connection), attachment.learners());
    }

    /**
     * Connects. Unlike an application, a command does not wait for hosts that are down at its start.
     *
     * @param tokenFile is read whenever the connection needs a token; null for the token of the URL
     * @param deadline how long a value or a call is tried
     */
    static UrlAccess open(ConnectionString url, @Nullable Path tokenFile, Duration deadline)
            throws InterruptedException {
        CONNECTION_LOG.setLevel(Level.OFF);
        // This call explains a token file that cannot be used.
        var _ = ServiceCalls.of(tokenFile, null);
        RemoteConnection connection = new RemoteConnection(url, tokenFile == null ? null : () -> tokenIn(tokenFile),
                deadline, WebSocketHandshake.Dialer.TCP);
        try {
            connection.awaitFirstSocket();
            return new UrlAccess(connection);
        } catch (Failure.Denied e) {
            connection.close();
            throw new CommandFailure(ExitStatus.REFUSED, e.getMessage() + (tokenFile != null
                    ? "; the token is that of " + tokenFile
                    : "; the connection string or --token-file gives the token"), e);
        } catch (ConnectException e) {
            connection.close();
            throw new CommandFailure(ExitStatus.UNREACHABLE, String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            connection.close();
            throw e;
        }
    }

    private static String tokenIn(Path file) {
        try {
            return ServiceCalls.readToken(file);
        } catch (IOException e) {
            throw new UncheckedIOException("the token file cannot be read: " + CommandFailure.text(e), e);
        }
    }

    @Override
    public ClusterAccess.@Nullable Direct direct() {
        return null;
    }

    @Override
    public Learners knownLearners() {
        return learners();
    }

    @Override
    public Learners learners() {
        return attachment.learners();
    }

    /** The id is null, since {@link AccessOption} refuses {@code --learner} with a URL. */
    @Override
    public JsonCalls learner(@Nullable Integer id) {
        return learner;
    }

    @Override
    public List<JsonCalls> answeringLearners() {
        return List.of(learner);
    }

    @Override
    public Submitter submitter() {
        return attachment.clients().make(true).submitter();
    }

    @Override
    public Attachment attach() {
        return new Attachment(attachment.clients(), attachment.learners(), attachment.scratch(), () -> {});
    }

    @Override
    public int valueBytesMax() {
        return LogExtent.at(learner).valueBytesMax();
    }

    @Override
    public void close() {
        attachment.end().run();
    }
}
