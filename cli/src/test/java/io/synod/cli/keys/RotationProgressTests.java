package io.synod.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RotationProgressTests {

    /** Each list holds the keys of one service, and the first of them seals. */
    private static @Nullable String progress(List<Integer> first, List<Integer> second) {
        return RotationProgress.of(List.of(new RotationProgress.Keys("a", first.getFirst(), Set.copyOf(first)),
                new RotationProgress.Keys("b", second.getFirst(), Set.copyOf(second))));
    }

    @Test
    void eachStepIsNamedWithWhoLacksItOrWhatIsNext() {
        assertThat(progress(List.of(1), List.of(1))).isNull();
        assertThat(progress(List.of(1, 2), List.of(1))).endsWith("is in step 1 of 3: key 2 is missing at b");
        assertThat(progress(List.of(1, 2), List.of(1, 2))).contains("has done step 1", "--promote is next");
        assertThat(progress(List.of(1, 2), List.of(2, 1))).endsWith("is in step 2 of 3: key 1 still seals at a");
        assertThat(progress(List.of(2, 1), List.of(2, 1))).contains("has done step 2", "--retire is next");
        assertThat(progress(List.of(2), List.of(2, 1))).endsWith("is in step 3 of 3: key 1 is still accepted at b");
    }

    @Test
    void keyOneFollowsTheLast() {
        assertThat(progress(List.of(255, 1), List.of(255, 1)))
                .startsWith("the rotation from key 255 to key 1 has done step 1");
    }
}
