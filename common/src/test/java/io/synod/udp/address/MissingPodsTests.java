package io.synod.udp.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MissingPodsTests {

    private final List<PeerAddress> members = Stream.of("log-1-0.log-1.shop.svc:7500", "log-1-1.log-1:7500",
            "log-1-3.log-1.shop.svc:7500", "other-7.other:7500", "host-1.example:7500").map(PeerAddress::parse)
            .toList();

    @Test
    void theAdviceBringsBackTheLastMemberOfTheSameStatefulSet() {
        assertThat(MissingPods.advice(members.get(1), members))
                .endsWith("'kubectl scale statefulset/log-1 --replicas=4'");
    }

    @Test
    void thereIsNoAdviceForAMachineOrAFormerMember() {
        assertThat(MissingPods.advice(members.getLast(), members)).isNull();
        assertThat(MissingPods.advice(PeerAddress.parse("log-1-4.log-1:7500"), members)).isNull();
    }
}
