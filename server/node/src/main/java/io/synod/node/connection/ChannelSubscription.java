package io.synod.node.connection;

import io.synod.connection.Channel;
import io.synod.connection.ChannelEndedException;
import io.synod.node.http.Request;
import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReadParameters;
import io.synod.node.reading.subscription.Frames;
import io.synod.node.reading.subscription.Subscriber;
import io.synod.node.reading.subscription.SubscriberSocket;
import io.synod.node.reading.subscription.Subscribers;
import io.synod.node.reading.subscription.Subscription;
import io.synod.node.reading.subscription.SubscriptionEnd;
import io.synod.node.sharing.Holds;
import io.synod.node.sharing.Resource;
import io.synod.read.ReadRequest;
import io.synod.read.ReadStart;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;

/** Sends the frames of a {@link Subscriber} through a channel. A message of the application asks for the progress. */
public record ChannelSubscription(Channel channel, String id, Object application, Holds place)
        implements SubscriberSocket {

    /**
     * A reader with a full window takes none of the learner's budget, but it has a place, and its window fills the
     * application's heap. This bound is reached by about a thousand, so most places are left to other applications.
     */
    private static final long STALLED_BYTES_MAX = 512L << 20;

    /**
     * Starts the subscription that a request asks for, and returns.
     *
     * @throws ProblemException if the query is refused
     */
    public static void start(Request request, Subscribers subscribers, DeliveredLog log) throws IOException {
        ChannelExchange exchange = ChannelExchange.of(request);
        ReadParameters given = new ReadParameters(request.query(), "from", "stream", "object", "client", "log",
                "progress", "consumer", "epoch");
        ReadRequest read = given.read(ReadStart.Edge.LATEST);
        if (read.object() != null && !read.streams().isEmpty()) {
            throw ProblemException.badRequest("a subscription names either streams or one object");
        }
        if (exchange.origin().stalledBytes() >= STALLED_BYTES_MAX) {
            // After the status 503 the library would move to another learner, and go on leaking there.
            throw ProblemException.overloaded("the readers of this connection have not taken "
                    + (STALLED_BYTES_MAX >> 20) + " MiB that were sent to them; close the readers that are not used");
        }
        Subscription asked = subscribers.admit(read, given.flag("progress", false) || read.object() != null);
        Holds place = new Holds(request.share());
        place.take(Resource.SUBSCRIPTIONS, 1);
        ChannelSubscription socket =
                new ChannelSubscription(exchange.handOver(), exchange.source(), request.application(), place);
        subscribers.subscribe(asked, socket,
                new Frames.Binary(socket, log, Frames.TIMED_PROTOCOL), Long.MAX_VALUE, subscriber -> {
                    socket.channel.listen(() -> socket.onNews(subscriber));
                    socket.onNews(subscriber);
                });
    }

    private void onNews(Subscriber subscriber) {
        try {
            while (channel.poll() != null) {
                subscriber.prompt();
            }
        } catch (ChannelEndedException e) {
            subscriber.stop(SubscriptionEnd.Kind.DISCONNECTED);
        }
    }

    @Override
    public boolean awaitRoom(long nanos) throws InterruptedException {
        return channel.hasRoom() || channel.awaitRoom(nanos);
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    /** The heartbeats of the connection show that the application lives, so the subscriber need not ping. */
    @Override
    public boolean isRemote() {
        return false;
    }

    /** The call's thread asks, and the server has chosen that thread's kind. */
    @Override
    public Thread.Builder sendingThread() {
        return Thread.currentThread().isVirtual() ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
    }

    @Override
    public void sendBinary(ByteBuffer frame) throws IOException {
        try {
            channel.send(frame);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while sending to a subscriber");
        }
    }

    @Override
    public void close(int code, String reason) {
        place.close();
        channel.close(code, reason);
    }
}
