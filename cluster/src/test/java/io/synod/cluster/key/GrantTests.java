package io.synod.cluster.key;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.synod.cluster.key.Grant.Access;
import io.synod.cluster.key.Grant.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GrantTests {

    @ParameterizedTest
    @CsvSource({"write:stream:a-, READ, STREAM, a-1, true", "write:stream:a-*, WRITE, STREAM, a-, true",
            "write:stream:a-, READ, STREAM, a, false", "read:stream:a, WRITE, STREAM, a, false",
            "write:stream:*, READ, CONSUMER, a, false", "write:lock:*, WRITE, OBJECT, a, true",
            "read:consumer:a:+%20%C3%A4, READ, CONSUMER, a:+ ä, true", "read:stream:a%2A, READ, STREAM, ab, false"})
    void aWordCoversTheNamesOfItsKindAndPrefix(String word, Access access, Kind kind, String name, boolean covers) {
        assertThat(Grant.parse(List.of(word)).allows(access, kind, name)).isEqualTo(covers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "read", "read:stream", "read:stream:", "own:stream:a", "read:streams:a",
            "read:stream:a*b", "read:stream:a,read:stream:b", "read:stream:%", "read:stream:%C3", "read:stream:%0A",
            "erase:object:a", "erase:consumer:a", "skip:stream:a", "operate:stream:a"})
    void aMalformedWordIsRefused(String word) {
        assertThatIllegalArgumentException().isThrownBy(() -> Grant.parse(List.of(word)));
    }

    @Test
    void noWordsAreNotAllRights() {
        assertThatIllegalArgumentException().isThrownBy(() -> Grant.parse(List.of()));
    }

    @Test
    void aLimitedEntryHasMoreThanTheThreePartsThatEarlierReleasesTake() {
        HttpToken token =
                new HttpToken("a", HttpRole.READER, HttpToken.hashOf("t"), Grant.parse(List.of("read:stream:*")));
        assertThat(token.entry().split(":", -1)).hasSizeGreaterThan(3);
    }
}
