package io.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.property.PaxosProperties;
import io.synod.cluster.property.Property;
import io.synod.cluster.property.PropertyValues;
import io.synod.protocol.ProtocolLimits;
import io.synod.runtime.setup.NodeSettings;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferSizesTests {

    @ParameterizedTest
    @CsvSource({"16384, 64", "910, 64", "767, 32", "455, 32", "256, 16", "228, 16", "128, 8", "16, 8"})
    void buffersShrinkWithTheHeap(long heapMegabytes, long bufferMegabytes) {
        assertThat(BufferSizes.ofHeap(heapMegabytes << 20).of(64L << 20)).isEqualTo(bufferMegabytes << 20);
    }

    @Test
    void aPropertyThatIsSetCountsInAnyHeap() {
        BufferSizes small = BufferSizes.ofHeap(256L << 20);
        Property<Long> size = PaxosProperties.MEMORY_BYTES;
        assertThat(small.of(PropertyValues.of(Map.of()), size)).isEqualTo(16L << 20);
        assertThat(small.of(PropertyValues.of(Map.of(size.name(), "64MB")), size)).isEqualTo(64L << 20);
    }

    @Test
    void theLargestMessageFitsInTheSmallestHeap() {
        assertThat(BufferSizes.ofHeap(1).fit(NodeSettings.Bounds.DEFAULT).reassemblyBytesMax())
                .isEqualTo(ProtocolLimits.MESSAGE_BYTES_MAX);
    }
}
