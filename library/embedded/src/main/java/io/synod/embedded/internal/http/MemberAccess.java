package io.synod.embedded.internal.http;

import static io.synod.cluster.property.PaxosProperties.ALLOW_OPEN_HTTP;
import static io.synod.cluster.property.PaxosProperties.ALLOW_PLAIN_HTTP;
import static io.synod.cluster.property.PaxosProperties.HTTP_TOKEN_FILE;
import static io.synod.cluster.property.PaxosProperties.TOKENS_FILE;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.logging.Logger;
import io.synod.node.access.TokenRegistry;
import io.synod.node.http.Guard;
import io.synod.node.part.HttpTokens;
import io.synod.node.part.NodeDescription;
import io.synod.udp.address.PeerAddress;

/**
 * Reads from a member's properties who may call the member. A member beyond the loopback that has a cluster key and no
 * tokens answers only the probes of health, and the calls of other learners, whose responses the key seals. Such a
 * member needs no TLS, unless it sends a token.
 */
final class MemberAccess {

    private static final Logger log = Logger.of(MemberAccess.class);

    private MemberAccess() {}

    /**
     * @throws ConfigurationException if the tokens are wrong, or a port that other hosts reach is not guarded or not
     *     encrypted
     */
    static Guard guard(NodeDescription description, boolean encrypted) {
        PropertyValues properties = description.properties();
        boolean loopback = description.udp().bind().getAddress().isLoopbackAddress();
        TokenRegistry tokens = HttpTokens.inForce(properties) ? new TokenRegistry(properties, System::nanoTime) : null;
        boolean open = tokens == null && (loopback || properties.get(ALLOW_OPEN_HTTP));
        boolean sealed = description.keys() != null;
        if (tokens == null && !open && !sealed) {
            throw TOKENS_FILE.refuse(null, "without a cluster key, HTTP beyond the loopback needs tokens; "
                    + ALLOW_OPEN_HTTP + "=true allows HTTP without tokens, in a network that you trust");
        }
        if (tokens != null && properties.find(HTTP_TOKEN_FILE) == null && !sealed
                && description.layout().learners() > 1) {
            throw HTTP_TOKEN_FILE.refuse(null, "members that ask for tokens and have no cluster key need a token to"
                    + " catch up from each other: tokenFile(...) names its file");
        }
        boolean showsSecrets = open || tokens != null || properties.find(HTTP_TOKEN_FILE) != null;
        if (showsSecrets && !loopback && !encrypted && !properties.get(ALLOW_PLAIN_HTTP)) {
            throw ConfigurationException.unreadable("HTTP beyond the loopback has no TLS",
                    "anyone on the path could read tokens and values; tls(...) or synod.embedded.ssl-bundle turns TLS"
                            + " on, and " + ALLOW_PLAIN_HTTP + "=true allows plain HTTP, in a network that you trust");
        }
        if (open && !loopback) {
            log.warn("HTTP asks for no token: anyone who reaches this member can read the log and change the members");
        } else if (tokens != null && !loopback && !encrypted) {
            log.warn("HTTP is not encrypted: anyone who sees the traffic can read tokens and values");
        }
        return Guard.ofEmbedded(tokens, open, sealed,
                description.cluster().addresses().values().stream().map(PeerAddress::host).toList());
    }
}
