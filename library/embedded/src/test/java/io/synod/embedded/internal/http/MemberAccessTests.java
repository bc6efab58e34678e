package io.synod.embedded.internal.http;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import io.synod.node.part.NodeDescription;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.SealKey;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges only descriptions of members, so no port is opened. */
class MemberAccessTests {

    private static NodeDescription member(String address, Map<String, String> more) {
        Map<String, String> properties = new HashMap<>(more);
        properties.putAll(Map.of("paxos.role", "replica", "paxos.cluster.replica-count", "3",
                "paxos.transport.bind-address", address,
                "paxos.security.keys", KeyRing.of(SealKey.draw(1, new SecureRandom())).text()));
        return NodeDescription.of(PropertyValues.of(properties));
    }

    @ParameterizedTest
    @CsvSource({"tokens, ops:operator:0000000000000000000000000000000000000000000000000000000000000000",
            "http-token-file, cluster.token", "allow-open-http, true"})
    void tokensAndValuesLeaveTheLoopbackOnlyByTlsOrByConsent(String name, String value) {
        String property = "paxos.security." + name;

        assertThatThrownBy(() -> MemberAccess.guard(member("0.0.0.0", Map.of(property, value)), false))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("no TLS", "tls(...)", "paxos.security.allow-plain-http=true");
        assertThatCode(() -> {
            MemberAccess.guard(member("0.0.0.0", Map.of(property, value)), true);
            MemberAccess.guard(member("127.0.0.1", Map.of(property, value)), false);
            MemberAccess.guard(member("0.0.0.0", Map.of(property, value, "paxos.security.allow-plain-http", "true")),
                    false);
        }).doesNotThrowAnyException();
    }

    @Test
    void aMemberWhoseAnswersAreAllSealedNeedsNoTls() {
        assertThatCode(() -> MemberAccess.guard(member("0.0.0.0", Map.of()), false)).doesNotThrowAnyException();
    }
}
