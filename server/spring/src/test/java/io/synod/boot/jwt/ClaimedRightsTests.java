package io.synod.boot.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.nimbusds.jwt.JWTClaimsSet;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import java.text.ParseException;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimedRightsTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles               | {"roles":"synod:all:operator synod:all:reader"}        | OPERATOR  | all names
            scp                 | {"scp":"operator  synod:all:submitter"}                | SUBMITTER | all names
            realm_access.roles  | {"realm_access":{"roles":"synod:all:reader"}}          | READER    | all names
            access.my.app.roles | {"access":{"my.app":{"roles":["read:stream:a"]}}}      | READER    | read:stream:a
            https://a.example/r | {"https://a.example/r":["write:lock:a"]}               | SUBMITTER | write:lock:a
            permissions         | {"permissions":["read:users","write:stream:a"]}        | SUBMITTER | write:stream:a
            roles               | {"roles":["read:billing:invoices","read:stream:a"]}    | READER    | read:stream:a
            scope               | {"scope":"openid erase:stream:a"}                      | OPERATOR  | erase:stream:a
            """)
    void readsTheClaimsThatProvidersIssue(String name, String json, HttpRole role, String grant) throws ParseException {
        ClaimedRights rights = read(json, name);
        assertThat(rights.role()).isEqualTo(role);
        assertThat(rights.grant()).hasToString(grant);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            null                                      | no such claim
            []                                        | a role for all names
            "operator read:users"                     | a role for all names
            "write-stream-a"                          | a role for all names
            {"synod:reader":true}                     | array of strings
            ["synod:reader",7]                        | array of strings
            "write:stream:a synod:write:stream:a"     | is none of
            "write:streams:a"                         | a role for all names
            "wirte:stream:a"                          | a role for all names
            "write:stream"                            | a role for all names
            "write:stream:"                           | is empty
            ["write:stream:a synod:operator"]         | its prefix
            """)
    void aClaimWithoutRightsOrWithAMisspelledOneAllowsNothing(String json, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> read("{\"roles\":" + json + "}", "roles")).withMessageContaining(why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            synod:operator                     | synod:all:operator
            synod:operator write:stream:a      | erase:stream:PREFIX
            synod:submitter write:stream:a     | write:KIND:PREFIX
            synod:reader write:stream:a        | read:KIND:PREFIX
            synod:reader synod:all:operator    | synod:all:reader
            synod:all synod:operator           | synod:all:operator
            synod:all write:stream:a           | remove it
            """)
    void aRoleWithoutNamesAndAllNamesWithoutARoleAreRefusedWithTheirReplacement(String claim, String replacement) {
        List<String> scopes = List.of(claim.split(" ", -1));
        for (List<String> order : List.of(scopes, scopes.reversed())) {
            assertThatIllegalArgumentException().isThrownBy(() -> ClaimedRights.of(order))
                    .withMessageContainingAll("replace it by", replacement);
        }
    }

    @Test
    void everySetOfWordsAllowsExactlyWhatItsWordsAllowAlone() {
        List<String> all = List.of("synod:all:reader", "synod:all:submitter", "synod:all:operator", "read:stream:a",
                "write:stream:b", "erase:stream:a", "write:object:a", "skip:lock:b", "write:consumer:a");
        assertThat(all.stream().map(scope -> allowed(List.of(scope)))).doesNotHaveDuplicates();
        for (int set = 1; set < 1 << all.size(); set++) {
            List<String> scopes = BitSet.valueOf(new long[] {set}).stream().mapToObj(all::get).toList();
            Set<String> sum = new TreeSet<>();
            scopes.forEach(scope -> sum.addAll(allowed(List.of(scope))));
            assertThat(allowed(scopes)).as("%s", scopes).isEqualTo(sum);
        }
    }

    private static Set<String> allowed(List<String> scopes) {
        ClaimedRights rights = ClaimedRights.of(scopes);
        Set<String> allowed = new TreeSet<>();
        Map.of(Grant.Access.READ, HttpRole.READER, Grant.Access.WRITE, HttpRole.SUBMITTER, Grant.Access.OPERATE,
                HttpRole.OPERATOR).forEach((access, role) -> {
                    if (rights.role().includes(role)) {
                        addCovered(rights.grant(), access, role, allowed);
                    }
                });
        return allowed;
    }

    private static void addCovered(Grant grant, Grant.Access access, HttpRole role, Set<String> allowed) {
        if (grant.coversAllNamesFor(role)) {
            allowed.add(role.label());
        }
        for (Grant.Kind kind : Grant.Kind.values()) {
            Stream.of("a", "b", "c").filter(name -> grant.allows(access, kind, name))
                    .forEach(name -> allowed.add(access + " " + kind + " " + name));
        }
    }

    private static ClaimedRights read(String json, String claim) throws ParseException {
        return ClaimedRights.of(new TokenScopes(new JwtSettings("http://localhost", "synod", claim, Map.of(), null,
                new JwtSettings.KeySource(null, null, null)))
                .of(new JWTClaimsSet.Builder(JWTClaimsSet.parse(json)).audience("synod").subject("ada").build()));
    }
}
