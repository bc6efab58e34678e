package io.synod.cluster.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.udp.address.PeerAddress;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionStringTests {

    @Test
    void readsEachPartOfAStringThatCameFromAFile() {
        ConnectionString url = ConnectionString.parse("\uFEFFsynods://a+b/c%3D@one,[::1]:9,one/?ca=my%20ca.pem\r\n");

        assertThat(url).isEqualTo(new ConnectionString(true, "a+b/c=",
                List.of(PeerAddress.parse("one:8500"), PeerAddress.parse("[::1]:9")), "", Path.of("my ca.pem")));
        assertThat(url).hasToString("synods://one:8500,[::1]:9");
    }

    @Test
    void aPathAfterTheLastHostIsThePrefixOfAll() {
        ConnectionString url = ConnectionString.parse("synods://a/b@one,two:443/logs/my%20shop/?ca=/etc/ca.pem");

        assertThat(url).isEqualTo(new ConnectionString(true, "a/b",
                List.of(PeerAddress.parse("one:8500"), PeerAddress.parse("two:443")), "/logs/my%20shop",
                Path.of("/etc/ca.pem")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SECRET", "https://SECRET@one", "synod://one:SECRET", "synod://SECRET@", "synod://@one",
            "synod://SECRET @one", "synod://SECRET%@one", "synod://SECRET%0A@one", "synod://one?token=SECRET",
            "synod://SECRET@one?ca=x", "synod://SECRET:70000", "synod://SECRET@one,,two", "synod://one/SECRET,two",
            "synod://one//SECRET", "synod://one/../SECRET", "synod://one/SECRET\r\nA", "synod://one/SECRET%"})
    void refusesAnotherFormWithoutQuotingIt(String text) {
        assertThatThrownBy(() -> ConnectionString.parse(text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("synod://[TOKEN@]host").hasMessageNotContaining("SECRET").hasNoCause();
    }
}
