package io.synod.boot.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.synod.cluster.property.ConfigurationException;
import io.synod.cluster.property.PropertyValues;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The settings only judge text, so no host in these tests is looked up or called. */
class JwtSettingsTests {

    @ParameterizedTest
    @ValueSource(strings = {"https://id.example/realms/a ", "http://localhost:80/", "http://127.0.0.1", "http://[::1]"})
    void anIssuerHasTlsOrIsOnTheLoopback(String issuer) {
        assertThat(with("jwt.issuer", issuer)).isEqualTo(new JwtSettings(issuer.strip(), "synod", "roles", Map.of(),
                null, new JwtSettings.KeySource(null, null, null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            jwt.issuer      |                                                     | need the provider
            jwt.issuer      | ''                                                  | https URL
            jwt.issuer      | id.example                                          | https URL
            jwt.issuer      | https://id.example?realm=a                          | https URL
            jwt.issuer      | https://me:secret@id.example                        | https URL
            jwt.issuer      | http://127.0.0.1.example                            | unless its host is the loopback
            jwt.issuer      | https://id.example/.well-known/openid-configuration | the issuer itself
            jwt.audience    |                                                     | needs an audience
            jwt.audience    | ''                                                  | needs an audience
            jwt.claim       | ''                                                  | must name a claim
            jwt.subjects    | pod                                                 | needs a right
            jwt.subjects    | pod read:stream:a write:streams:a                   | neither a right
            jwt.subjects    | pod read:stream:a synod:operator                    | neither a right
            jwt.subjects    | pod read:stream:a,pod read:stream:b                 | another entry
            jwt.keys-url    | http://keys.example                                 | https URL
            jwt.keys-url    | https://me:secret@keys.example                      | https URL
            jwt.ca-file     | absent.pem                                          | path of a file
            jwt.keys-token-file | token                                           | sent only to
            jwt.resource-server | ''                                              | one resource server
            tokens-file     |                                                     | services call each other
            http-token-file |                                                     | services call each other
            """)
    void aWrongPropertyIsNamedWithTheCause(String name, @Nullable String value, String why) {
        assertThatExceptionOfType(ConfigurationException.class).isThrownBy(() -> with(name, value))
                .withMessageContainingAll("paxos.security." + name, why).withMessageNotContaining("secret");
    }

    @Test
    void keysComeWithoutTlsOnlyFromTheLoopbackForAnIssuerThere() {
        JwtSettings remote = new JwtSettings("https://id.example", "synod", "roles", Map.of(), null,
                new JwtSettings.KeySource(null, null, null));
        assertThat(remote.mayFetchKeysFrom("https://keys.example/set?app=1")).isTrue();
        assertThat(remote.mayFetchKeysFrom("http://localhost/set")).isFalse();
        JwtSettings local = new JwtSettings("http://localhost", "synod", "roles", Map.of(), null,
                new JwtSettings.KeySource(null, null, null));
        assertThat(local.mayFetchKeysFrom("http://localhost/set")).isTrue();
        assertThat(local.mayFetchKeysFrom("http://keys.example/set")).isFalse();
    }

    private static @Nullable JwtSettings with(String name, @Nullable String value) {
        Map<String, String> properties = new HashMap<>(Map.of("paxos.role", "replica",
                "paxos.security.jwt.issuer", "https://id.example", "paxos.security.jwt.audience", "synod",
                "paxos.security.tokens-file", "tokens", "paxos.security.http-token-file", "cluster.token"));
        properties.remove("paxos.security." + name);
        if (value != null) {
            properties.put("paxos.security." + name, value);
        }
        return JwtSettings.of(PropertyValues.of(properties));
    }
}
