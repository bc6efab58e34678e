package io.synod.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileBudgetTests {

    @ParameterizedTest
    @CsvSource({"1024, 512", "8192, 6144", "65536, 8192", "9223372036854775807, 8192"})
    void connectionsLeaveFilesForTheStores(long files, int connections) {
        assertThat(new FileBudget(files).connections()).isEqualTo(connections);
        assertThat(new FileBudget(files).segments()).isBetween(1, (int) Math.min(1_024, (files - connections) / 2));
    }
}
