package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup relies on an earlier checksum only if the file cannot have changed since. */
class CopyListingTests {

    @Test
    void aFileOfAnotherTimeOrLengthOrOfTheTickOfTheCopyIsReadAgain(@TempDir Path copy) throws IOException {
        FileTime before = FileTime.fromMillis(10_000);
        FileTime begun = FileTime.fromMillis(20_000);
        Path same = write(copy.resolve("same"), "a", before);
        Path newer = write(copy.resolve("newer"), "a", before);
        Path longer = write(copy.resolve("longer"), "a", before);
        write(copy.resolve("late"), "a", begun);
        CopyListing first = new CopyListing(copy, Map.of(), mock());
        first.sumRest();
        write(newer, "b", begun);
        write(longer, "ab", before);

        CopyListing second = new CopyListing(copy, first.checkedBefore(begun), mock());

        assertThat(second.unread()).containsOnlyKeys(same);
        assertThat(second.newBytes()).isEqualTo(4);
        assertThat(second.sumIfNew(same)).isFalse();
        assertThat(second.sumIfNew(newer)).isTrue();
    }

    private static Path write(Path file, String text, FileTime time) throws IOException {
        return Files.setLastModifiedTime(Files.writeString(file, text), time);
    }
}
