package io.synod;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.ConflictException.Conflict;
import io.synod.ConflictException.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConflictExceptionTests {

    /** An exception in the serialized form that has only the message. */
    private static final String WITHOUT_CONFLICTS = """
            rO0ABXNyABppby5zeW5vZC5Db25mbGljdEV4Y2VwdGlvbgAAAAAAAAABAgAAeHIAF2lvLnN5bm9kLlN5bm9kRXhjZXB0aW9uAAAA
            AAAAAAECAAB4cgAaamF2YS5sYW5nLlJ1bnRpbWVFeGNlcHRpb26eXwZHCjSD5QIAAHhyABNqYXZhLmxhbmcuRXhjZXB0aW9u0P0f
            Pho7HMQCAAB4cgATamF2YS5sYW5nLlRocm93YWJsZdXGNSc5d7jLAwAETAAFY2F1c2V0ABVMamF2YS9sYW5nL1Rocm93YWJsZTtM
            AA1kZXRhaWxNZXNzYWdldAASTGphdmEvbGFuZy9TdHJpbmc7WwAKc3RhY2tUcmFjZXQAHltMamF2YS9sYW5nL1N0YWNrVHJhY2VF
            bGVtZW50O0wAFHN1cHByZXNzZWRFeGNlcHRpb25zdAAQTGphdmEvdXRpbC9MaXN0O3hwcQB+AAl0ACJ0aGUgY29uc3VtZXIgJ21h
            aWwnIGRvZXMgbm90IGV4aXN0dXIAHltMamF2YS5sYW5nLlN0YWNrVHJhY2VFbGVtZW50OwJGKjw8/SI5AgAAeHAAAAAAc3IAH2ph
            dmEudXRpbC5Db2xsZWN0aW9ucyRFbXB0eUxpc3R6uBe0PKee3gIAAHhweA==
            """;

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

    @Test
    void aSerializedFormWithoutConflictsGivesAnEmptyList() throws Exception {
        ConflictException read = deserialize(Base64.getMimeDecoder().decode(WITHOUT_CONFLICTS));
        assertThat(read).hasMessage("the consumer 'mail' does not exist");
        assertThat(read.conflicts()).isEmpty();
    }
}
