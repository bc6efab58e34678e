package io.synod.node.learner.peer;

import io.synod.node.policy.ownership.LeaseReceipt;
import io.synod.node.problem.ProblemException;
import io.synod.protocol.Ids;
import io.synod.protocol.LogId;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Both ends of {@code GET /peer/leases?claims=}, which tells a learner of renewals (rule W8). The request names claims
 * by their random numbers, so only who can read the log's entries can prolong a lease. The call is frequent, and unlike
 * a transfer it leaves its connection open. Thread-safe.
 */
public record LeaseCall(PeerCalls peers) {

    public static final String PATH = "/peer/leases";

    /** So many numbers fit into the request line of every server. */
    static final int CLAIMS_MAX = 200;
    private static final int WAIT_MILLIS = 1_000;

    /** Returns a receipt for each claim, in their order. */
    List<LeaseReceipt> make(URI peer, List<Long> claims) throws IOException {
        String path = PATH + "?claims=" + claims.stream().map(Long::toHexString).collect(Collectors.joining("-"));
        HttpURLConnection connection = peers.http().open(peer.resolve(path));
        connection.setConnectTimeout(WAIT_MILLIS);
        connection.setReadTimeout(WAIT_MILLIS);
        connection.setUseCaches(false);
        byte[] asked = peers.seals().ask(connection);
        try {
            if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("it answers " + connection.getResponseCode() + " to " + PATH);
            }
            try (DataInputStream in = new DataInputStream(peers.seals().open(connection, path, asked))) {
                List<LeaseReceipt> receipts = new ArrayList<>();
                while (receipts.size() < claims.size()) {
                    receipts.add(new LeaseReceipt(in.readInt(), new LeaseReceipt.Learners(new LogId(in.readLong()),
                            in.readInt(), new Ids(in.readLong(), in.readLong())), in.readLong()));
                }
                if (in.read() >= 0) {
                    throw new IOException("its response to " + PATH + " is too long");
                }
                return receipts;
            }
        } catch (IOException e) {
            connection.disconnect();
            throw e;
        }
    }

    /**
     * Reads the parameter of a request.
     *
     * @throws ProblemException if it is malformed
     */
    public static List<Long> claimsIn(String text) {
        List<String> numbers = List.of(text.split("-", CLAIMS_MAX));
        if (!numbers.stream().allMatch(number -> number.matches("[0-9a-f]{1,16}"))) {
            throw ProblemException
                    .badRequest("claims must be 1 to " + CLAIMS_MAX + " hexadecimal numbers with hyphens between them");
        }
        return numbers.stream().map(HexFormat::fromHexDigitsToLong).toList();
    }

    public void answer(List<LeaseReceipt> receipts, PeerExchange exchange) throws IOException {
        peers.seals().answer(exchange, body -> {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(body));
            for (LeaseReceipt receipt : receipts) {
                out.writeInt(receipt.learner());
                out.writeLong(receipt.among().log().value());
                out.writeInt(receipt.among().membership());
                out.writeLong(receipt.among().ids().low());
                out.writeLong(receipt.among().ids().high());
                out.writeLong(receipt.assuredNanos());
            }
            out.flush();
        });
    }
}
