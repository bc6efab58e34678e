package io.synod.node.learner.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class PeerCallsTests {

    @Test
    void aPeerThatIsDownIsNoExceptionInTheLog() {
        assertThat(PeerCalls.why(new ConnectException("Connection refused"))).isEqualTo("Connection refused");
    }

    @Test
    void aMessageThatNamesNoCauseComesWithItsClass() {
        assertThat(PeerCalls.why(new EOFException())).contains("EOFException");
        assertThat(PeerCalls.why(new AccessDeniedException("log"))).endsWith("AccessDeniedException: log");
        assertThat(PeerCalls.why(new UnknownHostException("synod-1"))).endsWith("UnknownHostException: synod-1");
        assertThat(PeerCalls.why(new IllegalStateException("7"))).endsWith("IllegalStateException: 7");
    }
}
