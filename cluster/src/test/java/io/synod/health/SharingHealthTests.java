package io.synod.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.NodeType;
import io.synod.protocol.Quorums;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SharingHealthTests {

    private static ClusterReport holding(String token, long held, boolean refused) {
        Map<String, Object> view = Map.of("/sharing/0/unit", "objects", "/sharing/1/unit", "subscriptions",
                "/sharing/1/limit", 4_096, "/sharing/1/holders/0/token", token, "/sharing/1/holders/0/held", held,
                "/sharing/1/holders/0/refused", refused);
        return new ClusterReport(List.of(new ServiceReport("replica-0", NodeType.REPLICA, 0,
                ServiceReport.Presence.UNSEEN, null, true, pointer -> view.getOrDefault(pointer, "").toString())),
                Quorums.majority(1));
    }

    @Test
    void aLargeHolderIsNotedWithoutAWarning() {
        assertThat(SharingHealth.notes(holding("games", 1_024, false))).isEmpty();
        assertThat(SharingHealth.notes(holding("games", 1_025, false)))
                .containsExactly("'games' holds 1,025 of 4,096 subscriptions at replica-0");
        assertThat(SharingHealth.refused(holding("games", 3_000, false))).isEmpty();
    }

    @Test
    void aRefusedTokenIsNamedWithoutItsControlCharacters() {
        assertThat(SharingHealth.refused(holding("jwt:a\nb", 9, true)))
                .startsWith("'jwt:a?b' has used up its share with 9 of 4,096 subscriptions at replica-0.");
    }
}
