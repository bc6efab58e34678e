package io.synod.runtime;

import io.synod.protocol.NodeType;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Issues and checks the tokens of challenges. This node acts on the datagrams of an unknown incarnation only after that
 * incarnation has sent a token back. The incarnation is then <em>admitted</em>. Issued tokens are not stored. A token
 * is a keyed hash (HMAC-SHA256, truncated to 64 bits). The hash covers the time, the challenged node's id, and two
 * incarnations of that node: the one being challenged, and the one currently admitted. For a node without a configured
 * address, such as a client, it covers the source address too. The key is a secret of this process.
 */
final class ChallengeTokens {

    /** The length of a period. A token is valid in the period in which it was issued, and in the next period. */
    private static final long PERIOD_NANOS = 10_000_000_000L;

    private static final int SECRET_BYTES = 32;

    private final Mac mac;
    private final ByteBuffer fixed = ByteBuffer.allocate(1 + 4 + 8 + 8 + 8);

    ChallengeTokens(RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        try {
            mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, "HmacSHA256"));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has HMAC-SHA256", e);
        }
    }

    /**
     * Returns the token for an incarnation at this time.
     *
     * @param admitted the incarnation that is now admitted under the same id, or 0. The token becomes invalid once
     *     another incarnation is admitted. So a late response from an earlier incarnation cannot displace the new
     *     incarnation
     * @param address the source address of a client, or of another node without a configured address; null for a
     *     configured node, which is known by its id at any address
     */
    long tokenFor(
            NodeType type, int id, long incarnation, long admitted, @Nullable SocketAddress address, long nowNanos) {
        return token(type, id, incarnation, admitted, address, Math.floorDiv(nowNanos, PERIOD_NANOS));
    }

    /** Returns whether a token was sent to this incarnation within the last two periods. */
    boolean isValid(
            long token,
            NodeType type,
            int id,
            long incarnation,
            long admitted,
            @Nullable SocketAddress address,
            long nowNanos) {
        long period = Math.floorDiv(nowNanos, PERIOD_NANOS);
        return token == token(type, id, incarnation, admitted, address, period)
                || token == token(type, id, incarnation, admitted, address, period - 1);
    }

    private long token(
            NodeType type, int id, long incarnation, long admitted, @Nullable SocketAddress address, long period) {
        fixed.clear();
        fixed.put((byte) type.code()).putInt(id).putLong(incarnation).putLong(admitted).putLong(period).flip();
        mac.update(fixed);
        if (address instanceof InetSocketAddress internet && internet.getAddress() != null) {
            mac.update((byte) internet.getPort());
            mac.update((byte) (internet.getPort() >>> 8));
            mac.update(internet.getAddress().getAddress());
        } else if (address != null) {
            mac.update(address.toString().getBytes(StandardCharsets.UTF_8));
        }
        return ByteBuffer.wrap(mac.doFinal()).getLong();
    }
}
