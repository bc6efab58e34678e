package io.synod.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.protocol.ClusterLayout;
import org.junit.jupiter.api.Test;

class ProposerChoiceTests {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void aLeaderThatHasLeftTheClusterIsNotChosenAfterASilence() {
        ProposerChoice choice = new ProposerChoice(new ClusterLayout(3, 3, 1, false), 0, SECOND);
        choice.onStart(0);
        choice.onHint(0, 2, 0);

        choice.use(new ClusterLayout(3, 2, 1, false));
        choice.onTimeout(10 * SECOND, SECOND);

        assertThat(choice.current()).isIn(0, 1);
        assertThat(choice.leader()).isNegative();
    }
}
