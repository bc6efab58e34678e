package io.synod.torture.workload.user;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObjectValuesTests {

    private static final String NOTICE = "sx6XXAjkYgGHdG9ydHVyZa4kTEVCelZz//////////8CIw4D";
    /** The same bytes with another call number. */
    private static final String COMMAND = NOTICE.replace("//////////8", "AAAAAAAAAAE");

    @Test
    void equalNoticesAreOneValueOnlyIfTheyAreOneSubmission() {
        assertThat(ObjectValues.idOf(NOTICE, "17/2", 5)).isEqualTo(ObjectValues.idOf(NOTICE, "17/2", 5))
                .isNotEqualTo(ObjectValues.idOf(NOTICE, "17/2", 6)).isNotEqualTo(ObjectValues.idOf(NOTICE, "18/0", 5));
    }

    @Test
    void equalCommandsAreOneValueHoweverTheyWereSubmitted() {
        assertThat(ObjectValues.idOf(COMMAND, "17/2", 5)).isEqualTo(ObjectValues.idOf(COMMAND, "18/0", 1));
    }
}
