package io.synod.benchmarks.cost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FootprintTests {

    @Test
    void theGapsThatACollectionLeavesAreNotLive() throws IOException {
        String histogram = """
                 num     #instances         #bytes  class name (module)
                -------------------------------------------------------
                   1:            70          11000  [B (java.base@25.0.3)
                   2:            20          10000  [Ljdk.internal.vm.FillerElement; (java.base@25.0.3)
                   3:            10            160  jdk.internal.vm.FillerObject (java.base@25.0.3)
                Total           100          21160
                """;

        assertThat(Footprint.liveBytes(histogram)).isEqualTo(11_000);
    }
}
