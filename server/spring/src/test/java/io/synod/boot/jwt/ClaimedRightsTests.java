package io.synod.boot.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.synod.cluster.key.HttpRole;
import java.text.ParseException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimedRightsTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles               | {"roles":"synod:operator synod:reader synod:all"}      | OPERATOR  | all names
            scp                 | {"scp":"operator  synod:submitter synod:all"}          | SUBMITTER | all names
            realm_access.roles  | {"realm_access":{"roles":"synod:all synod:reader"}}    | READER    | all names
            access.my.app.roles | {"access":{"my.app":{"roles":["read:stream:a"]}}}      | READER    | read:stream:a
            https://a.example/r | {"https://a.example/r":["write:lock:a"]}               | SUBMITTER | write:lock:a
            permissions         | {"permissions":["read:users","write:stream:a"]}        | SUBMITTER | write:stream:a
            roles               | {"roles":["read:billing:invoices","read:stream:a"]}    | READER    | read:stream:a
            scope               | {"scope":"synod:reader write:stream:a"}                | READER    | write:stream:a
            """)
    void readsTheClaimsThatProvidersIssue(String name, String json, HttpRole role, String grant) throws ParseException {
        ClaimedRights rights = ClaimedRights.of(JSONObjectUtils.parse(json), name);
        assertThat(rights.role()).isEqualTo(role);
        assertThat(rights.grant()).hasToString(grant);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null                                      | no such claim
            []                                        | synod:all for all names
            "operator read:users"                     | synod:all for all names
            "synod:submitter"                         | synod:all for all names
            "synod:submitter write-stream-a"          | synod:all for all names
            "synod:all"                               | needs a role
            "synod:reader synod:all read:stream:a"    | has both
            {"synod:reader":true}                     | array of strings
            ["synod:reader",7]                        | array of strings
            "synod:submitter synod:write:stream:a"    | is none of
            "synod:submitter write:streams:a"         | synod:all for all names
            "synod:submitter wirte:stream:a"          | synod:all for all names
            "synod:submitter write:stream"            | synod:all for all names
            "synod:submitter write:stream:"           | is empty
            ["write:stream:a synod:operator"]         | its prefix
            """)
    void aClaimWithoutRightsOrWithAMisspelledOneAllowsNothing(String json, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ClaimedRights.of(JSONObjectUtils.parse("{\"roles\":" + json + "}"), "roles"))
                .withMessageContaining(why);
    }
}
