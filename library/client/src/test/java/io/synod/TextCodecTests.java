package io.synod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextCodecTests {

    @Test
    void everyTextComesBackAlsoWithTheCharactersThatStandForDamage() {
        for (String text : List.of("", "why?", "Zo\u00eb \ud83d\ude00?", "\ufffd", "\ufeffa\0")) {
            assertThat(Codec.TEXT.decode(Codec.TEXT.encode(text))).isEqualTo(text);
        }
    }

    @Test
    void halfOfASurrogatePairIsRefused() {
        for (String text : List.of("a\ud83d", "\ude00a", "\ude00\ud83d", "\ud83d\ud83d\ude00")) {
            assertThatIllegalArgumentException().isThrownBy(() -> Codec.TEXT.encode(text))
                    .withMessageContaining("surrogate");
        }
    }

    @Test
    void bytesThatAreNoUtf8AreRefused() {
        for (String hex : List.of("ff", "5a6feb", "c080", "eda0bd", "efbfbdf09f98", "f09f98")) {
            assertThatIllegalArgumentException().isThrownBy(() -> Codec.TEXT.decode(HexFormat.of().parseHex(hex)))
                    .withMessageContaining("Codec.BYTES");
        }
    }
}
