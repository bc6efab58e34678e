package io.synod.node.learner.peer;

import io.synod.node.problem.ProblemException;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import io.synod.protocol.seal.TransferCipher;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Seals a learner's responses and opens its peers' responses, if the cluster has a key. A learner trusts those
 * responses, and plain HTTP does not prove who sent them. Without a key, bodies pass unchanged. Thread-safe.
 *
 * @param keys the keys in use; null for none
 * @param random a generator that nobody can predict and that any thread may use
 */
public record PeerSeals(Supplier<@Nullable KeyRing> keys, long clusterId, RandomGenerator random) {

    /** This header of a request holds the asking side's random salt, in hexadecimal digits. */
    static final String ASKED = "Synod-Asked";
    /** This header of a response holds the key's number, a blank, and the answering side's random salt. */
    static final String SEALED = "Synod-Sealed";

    private static final List<String> SAID_OUTSIDE = List.of(PeerServer.LOG_ID, PeerMembership.NUMBER,
            PeerMembership.LEVEL, PeerServer.INSTANCE, PeerServer.LENGTH, PeerServer.CHECKSUM);

    /** Draws the salt for a request and adds it as a header; returns null if there is no key. */
    byte @Nullable [] ask(HttpURLConnection request) {
        if (keys.get() == null) {
            return null;
        }
        byte[] asked = draw();
        request.setRequestProperty(ASKED, HexFormat.of().formatHex(asked));
        return asked;
    }

    private byte[] draw() {
        byte[] drawn = new byte[TransferCipher.SALT_BYTES];
        random.nextBytes(drawn);
        return drawn;
    }

    interface Body {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Writes the body of a response whose other headers are set. */
    void answer(PeerExchange exchange, Body body) throws IOException {
        exchange.setHeader("Content-Type", "application/octet-stream");
        try (OutputStream out = seal(exchange)) {
            body.writeTo(out);
            out.flush();
            if (out instanceof SealedOutput sealed) {
                // Only a complete body gets the mark of its end, so the other side knows that nothing was cut off.
                sealed.finish();
            }
        }
    }

    private OutputStream seal(PeerExchange exchange) throws IOException {
        KeyRing ring = keys.get();
        if (ring == null) {
            return exchange.body();
        }
        byte[] asked = bytes(exchange.requestHeader(ASKED));
        if (asked == null) {
            throw ProblemException.badRequest("this cluster has a key, so a learner that asks must send " + ASKED + ", "
                    + 2 * TransferCipher.SALT_BYTES + " hexadecimal digits");
        }
        byte[] answered = draw();
        SealKey key = ring.sending();
        exchange.setHeader(SEALED, key.id() + " " + HexFormat.of().formatHex(answered));
        return new SealedOutput(
                new TransferCipher(key, clusterId, asked, answered, about(exchange.target(), exchange::header)),
                exchange.body());
    }

    /**
     * Returns the opened body of a response.
     *
     * @param asked the salt of the request; null if there was no key
     * @throws PeerSource.RefusedException if the body is not sealed with a key that this learner has
     */
    InputStream open(HttpURLConnection response, String path, byte @Nullable [] asked) throws IOException {
        KeyRing ring = keys.get();
        if (asked == null || ring == null) {
            return response.getInputStream();
        }
        String[] words = String.valueOf(response.getHeaderField(SEALED)).split(" ", 2);
        byte[] answered = words.length < 2 ? null : bytes(words[1]);
        if (answered == null) {
            throw new PeerSource.RefusedException(
                    "it answers in plain text, and this learner has a key of the cluster");
        }
        SealKey key = ring.keys().stream().filter(own -> String.valueOf(own.id()).equals(words[0])).findFirst()
                .orElseThrow(() -> new PeerSource.RefusedException(
                        "it seals with key " + words[0] + ", which this learner does not have"));
        return new SealedInput(
                new TransferCipher(key, clusterId, asked, answered, about(path, response::getHeaderField)),
                response.getInputStream());
    }

    private static String about(String path, Function<String, @Nullable String> header) {
        StringBuilder about = new StringBuilder(path);
        for (String name : SAID_OUTSIDE) {
            about.append('\n').append(header.apply(name));
        }
        return about.toString();
    }

    private static byte @Nullable [] bytes(@Nullable String hex) {
        if (hex == null || hex.length() != 2 * TransferCipher.SALT_BYTES) {
            return null;
        }
        try {
            return HexFormat.of().parseHex(hex);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
