package io.synod.connection;

import java.io.IOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The first message of a request, or of an answer, in the channel of a call. The body follows in further messages.
 *
 * @param line of a request its method, a blank, and its path with the query; of an answer its status
 * @param bodyBytes the length of the body; -1 if an answer does not know it
 * @param headers a head that was read finds its headers by names in any case
 */
public record CallHead(String line, long bodyBytes, Map<String, String> headers) {

    public ByteBuffer toMessage() {
        Fields fields = new Fields();
        fields.putText(line);
        fields.room(Long.BYTES).putLong(bodyBytes);
        headers.forEach((name, value) -> {
            fields.putText(name);
            fields.putText(value);
        });
        return fields.take();
    }

    /** Returns the method of a request. */
    public String method() {
        return line.substring(0, Math.max(0, line.indexOf(' ')));
    }

    /** Returns the path of a request, with the query. */
    public String target() {
        return line.substring(line.indexOf(' ') + 1);
    }

    /** Returns the path of a request, without the query. */
    public String path() {
        return target().split("\\?", 2)[0];
    }

    /** Waits at most so many nanoseconds for a channel's first message, and reads it. */
    public static CallHead take(Channel channel, long nanos) throws IOException, InterruptedException {
        ByteBuffer message = channel.take(nanos);
        if (message == null) {
            throw new SocketTimeoutException("nothing came within " + TimeUnit.NANOSECONDS.toMillis(nanos) + " ms");
        }
        return read(message);
    }

    /** Reads a channel's first message. */
    public static CallHead read(ByteBuffer message) throws ProtocolException {
        return Fields.read(message, "the head of a call", in -> {
            CallHead head = new CallHead(Fields.text(in), in.getLong(), new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
            while (in.hasRemaining()) {
                head.headers.put(Fields.text(in), Fields.text(in));
            }
            return head;
        });
    }
}
