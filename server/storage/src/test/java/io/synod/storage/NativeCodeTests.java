package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code NativeCodeIT} loads the library in processes of its own. */
class NativeCodeTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
            "Error loading shared library libstdc++.so.6: No such file or directory | apk add libstdc++",
            "librocksdbjni-win64.dll: Can't find dependent libraries | Visual C++",
            "librocksdbjni-linux64-musl.so was not found inside JAR, and there is no fallback. | without a classifier",
            "java.lang.ClassNotFoundException: org.rocksdb.NativeLibraryLoader | org.rocksdb:rocksdbjni",
            "librocksdbjni-linux64.so: failed to map segment from shared object | noexec",
            "java.io.IOException: No space left on device | make room",
    })
    void eachFailureHasItsRemedy(String failure, String remedy) {
        assertThat(NativeCode.remedy(failure)).contains(remedy);
    }

    @Test
    void onlyOldFoldersOfTheLibraryAreDeleted(@TempDir Path place) throws IOException {
        Path old = Files.createDirectory(place.resolve(NativeCode.FOLDER + "1"));
        Files.createFile(old.resolve("librocksdbjni-win64.dll"));
        Path young = Files.createDirectory(place.resolve(NativeCode.FOLDER + "2"));
        Path foreign = Files.createDirectory(place.resolve("store"));
        Files.setLastModifiedTime(old, FileTime.fromMillis(0));
        Files.setLastModifiedTime(foreign, FileTime.fromMillis(0));

        NativeCode.deleteAbandoned(place, Files.getOwner(place));

        assertThat(old).doesNotExist();
        assertThat(young).exists();
        assertThat(foreign).exists();
    }
}
