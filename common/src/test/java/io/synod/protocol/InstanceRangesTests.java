package io.synod.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.protocol.InstanceRanges.Range;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InstanceRangesTests {

    private static final int INSTANCES = 6;

    private static InstanceRanges ofBits(int bits) {
        return new InstanceRanges(IntStream.rangeClosed(1, INSTANCES).filter(at -> (bits >> (at - 1) & 1) == 1)
                .mapToObj(at -> new Range(at, at)).toList().reversed());
    }

    @Test
    void allSmallSetsBehaveAsTheirBits() {
        for (int one = 0; one < 1 << INSTANCES; one++) {
            assertThat(ofBits(one).count()).isEqualTo(Integer.bitCount(one));
            assertThat(InstanceRanges.parse(ofBits(one).toString())).isEqualTo(ofBits(one));
            for (int other = 0; other < 1 << INSTANCES; other++) {
                assertThat(ofBits(one).union(ofBits(other))).isEqualTo(ofBits(one | other));
                assertThat(ofBits(one).minus(ofBits(other))).isEqualTo(ofBits(one & ~other));
                assertThat(ofBits(one).intersection(ofBits(other))).isEqualTo(ofBits(one & other));
            }
        }
    }

    @Test
    void anOpenEndDoesNotOverflow() {
        InstanceRanges open = InstanceRanges.of(5, Long.MAX_VALUE);

        assertThat(InstanceRanges.of(1, 9).minus(open)).hasToString("1-4");
        assertThat(open.union(InstanceRanges.of(7, 8))).isEqualTo(open);
        assertThat(open.above(Long.MAX_VALUE)).isEqualTo(InstanceRanges.NONE);
    }

    @Test
    void wordsStayShortAndOtherTextsAreRefused() {
        assertThat(InstanceRanges.parse("3").inWords()).isEqualTo("instance 3");
        assertThat(InstanceRanges.parse("1-2,3,5,7,9,11-20").inWords())
                .isEqualTo("instances 1 to 3, 5, 7, 9 and others up to 20");
        for (String text : List.of("0", "5-4", "1,", "-1", "1-2-3", "x")) {
            assertThatThrownBy(() -> InstanceRanges.parse(text)).isInstanceOf(IllegalArgumentException.class);
        }
    }
}
