package io.synod.torture.workload.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.synod.model.Write;
import io.synod.torture.application.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ErasableValuesTests {

    private final ErasableValues erasable = new ErasableValues();
    private final Writes writes = new Writes("user");

    private String submit(String stream) {
        Write write = writes.value(List.of(stream));
        erasable.note(write);
        return write.values().getFirst().id();
    }

    @Test
    void theValueOfAPersonIsFoundInAnyFileThatAnErasureMustPurge(@TempDir Path store) throws IOException {
        String person = Beat.of(0).person();
        String acrossBuffers = submit(person);
        String amongLetters = submit(person);
        Path log = Files.writeString(Files.createDirectory(store.resolve("db")).resolve("1.log"),
                "\0".repeat(ErasableValues.BUFFER_BYTES - 20) + Payload.of(acrossBuffers)
                        + Payload.of(submit("topic-0"))
                        + "ABC" + Payload.markerOf(amongLetters) + "XYZ");
        Files.writeString(Files.createDirectory(store.resolve("former-2")).resolve("1.log"),
                Payload.of(submit(person)));
        assertThat(erasable.findIn(List.of(store))).isEqualTo(Map.of(acrossBuffers, log, amongLetters, log));
        assertThat(erasable.streams()).containsExactly(person);
        assertThatIOException().isThrownBy(() -> erasable.findIn(List.of(store.resolve("missing"))));
    }
}
