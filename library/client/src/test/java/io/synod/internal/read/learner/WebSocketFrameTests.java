package io.synod.internal.read.learner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both ends share the framing, so only bytes that are written out here can show a mistake that both would make. */
class WebSocketFrameTests {

    @ParameterizedTest
    @CsvSource({"0, false, 8200", "125, true, 82fd", "126, false, 827e007e", "65535, true, 82feffff",
            "65536, false, 827f0000000000010000"})
    void aLengthHasItsShortestForm(int length, boolean isFromClient, String hex) {
        ByteBuffer header = WebSocketFrame.putHeader(ByteBuffer.allocate(WebSocketFrame.HEADER_BYTES_MAX),
                WebSocketFrame.BINARY, length, isFromClient).flip();
        assertThat(header).isEqualTo(ByteBuffer.wrap(HexFormat.of().parseHex(hex)));

        var frame = new WebSocketFrame(header.get(), header.get());
        assertThat(frame.isValid(isFromClient)).isTrue();
        assertThat(frame.isValid(!isFromClient)).isFalse();
        assertThat(frame.lengthBytes()).isEqualTo(header.remaining());
        assertThat(frame.readLength(header)).isEqualTo(length);
    }

    @Test
    void aPayloadIsUnmaskedInPlace() {
        byte[] bytes = HexFormat.of().parseHex("7f9f4d517f9f4d517f9f4d5158");
        WebSocketFrame.putMasked(ByteBuffer.wrap(bytes), ByteBuffer.wrap(bytes), 0x37fa213d);
        assertThat(new String(bytes, StandardCharsets.US_ASCII)).isEqualTo("HellHellHello");
    }
}
