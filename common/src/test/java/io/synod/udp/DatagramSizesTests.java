package io.synod.udp;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatagramSizesTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "0.0.0.0   | 65536 1500      | 1452",
            "0.0.0.0   | 65536 1500 1450 | 1402",
            "0.0.0.0   | 65536 9000      | 1452",
            "0.0.0.0   | 65536 1500 0    | 1452",
            "::        | 65536 1500      | 1452",
            "::        | 65536 1450      | 1402",
            "10.0.0.5  | 9000            | 8972",
            "fd00::5   | 1500            | 1452",
            "127.0.0.1 | 65536           | 65507",
    })
    void whatTheSmallestInterfaceCarriesFits(String bind, String mtus, int bytes) {
        List<Integer> all = Arrays.stream(mtus.split(" ")).map(Integer::valueOf).toList();
        assertThat(DatagramSizes.of(InetAddress.ofLiteral(bind), all)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 1472", "2001:db8::1, 1452"})
    void anInterfaceThatIsNotThereIsTakenForAnEthernet(String bind, int bytes) {
        assertThat(DatagramSizes.of(InetAddress.ofLiteral(bind))).isEqualTo(bytes);
    }

    @Test
    void onTheLoopbackDatagramsAreAsLargeAsUdpAllows() {
        assertThat(DatagramSizes.of(InetAddress.getLoopbackAddress())).isEqualTo(65_507);
    }
}
