package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.ConflictException.Conflict;
import io.synod.ConflictException.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConflictExceptionTests {

    private static ConflictException deserialize(byte[] bytes) throws IOException, ClassNotFoundException {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return (ConflictException) in.readObject();
        }
    }

    @Test
    void theConflictsSurviveSerialization() throws Exception {
        Position position = new Position("00000000000000ab", 7, 2);
        List<Conflict> conflicts = List.of(new Conflict(Kind.STREAM, "orders", position, position.next()),
                new Conflict(Kind.CONSUMER, "mail", null, position),
                new Conflict(Kind.CONSUMER, "audit", position, null));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(new ConflictException(conflicts));
        }
        assertThat(deserialize(bytes.toByteArray()).conflicts()).isEqualTo(conflicts);
    }
}
