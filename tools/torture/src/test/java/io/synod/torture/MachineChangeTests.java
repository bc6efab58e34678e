package io.synod.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineChangeTests {

    private final List<String> events = new ArrayList<>();
    private final MachineChange change = new MachineChange(() -> events.add("undone"));

    @Test
    void aChangeIsUndoneOnce() {
        change.make(() -> events.add("made"));
        change.close();
        change.close();
        assertThat(events).containsExactly("made", "undone");
    }

    @Test
    void noChangeIsMadeAfterTheEnd() {
        change.close();
        assertThatIllegalStateException().isThrownBy(() -> change.make(() -> events.add("made")));
        assertThat(events).isEmpty();
    }
}
