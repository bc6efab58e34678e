package io.synod.cli.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cli.shared.CommandFailure;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.SessionId;
import io.synod.udp.address.PeerAddress;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reader against a learner that is a socket of this test, and says no more than it is told to. */
@Timeout(60)
class ReaderThreadTests {

    private static final String ACCEPT_SALT = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final Pattern KEY = Pattern.compile("Sec-WebSocket-Key: (\\S+)", Pattern.CASE_INSENSITIVE);

    private final BlockingQueue<String> values = new LinkedBlockingQueue<>();
    private final List<Socket> connections = new ArrayList<>();

    private ReaderThread reader(ServerSocket learner) {
        return reader(learner, ServiceCalls.plain(), null);
    }

    private ReaderThread reader(ServerSocket learner, ServiceCalls calls, @Nullable SessionId only) {
        return new ReaderThread(PeerAddress.parse("127.0.0.1:" + learner.getLocalPort()), calls, "earliest", only,
                new ReaderThread.Sink() {
                    @Override
                    public void onValue(SessionId session, long instance, ByteBuffer value) {
                        values.add(instance + " " + StandardCharsets.UTF_8.decode(value));
                    }

                    @Override
                    public void onBatch() {}

                    @Override
                    public void onEnd(CommandFailure why) {
                        values.add(why.status() + " " + why.getMessage());
                    }
                });
    }

    /** Takes the next connection, upgrades it, and sends one value; returns what was asked for. */
    private String serve(ServerSocket learner, int instance) throws IOException, NoSuchAlgorithmException {
        Socket socket = learner.accept();
        connections.add(socket);
        String request = head(socket.getInputStream());
        Matcher key = KEY.matcher(request);
        assertThat(key.find()).as(request).isTrue();
        byte[] accept = MessageDigest.getInstance("SHA-1")
                .digest((key.group(1) + ACCEPT_SALT).getBytes(StandardCharsets.UTF_8));
        socket.getOutputStream()
                .write(("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Protocol: synod.binary.v2\r\nSec-WebSocket-Accept: "
                        + Base64.getEncoder().encodeToString(accept) + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        // The client's handshake is complete when it answers a ping, as a learner waits for it to.
        socket.getOutputStream().write(new byte[] {(byte) 0x89, 0});
        assertThat(socket.getInputStream().readNBytes(6)).startsWith(0x8a);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream frame = new DataOutputStream(bytes);
        frame.writeByte(2);
        frame.writeLong(0xabc);
        frame.writeLong(instance);
        frame.writeInt(0);
        frame.writeLong(1);
        frame.writeInt(0);
        frame.writeLong(1);
        frame.writeLong(0);
        frame.writeInt(1);
        frame.writeInt(1);
        frame.writeByte('v');
        socket.getOutputStream().write(new byte[] {(byte) 0x82, (byte) bytes.size()});
        socket.getOutputStream().write(bytes.toByteArray());
        return request.lines().findFirst().orElse("");
    }

    private static String head(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.read());
        }
        return head.toString();
    }

    /** Spares the test most of the eight seconds for which the library's connection bears silence. */
    private static void pretendLongSilence(ReaderThread reader) throws ReflectiveOperationException {
        Object feed = field(reader, "feed").get(reader);
        Object connection = field(feed, "connection").get(feed);
        field(connection, "unansweredPings").setInt(connection, 1_000);
    }

    private static Field field(Object of, String name) throws NoSuchFieldException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private static ServerSocket learner() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @Test
    void f22AConnectionOnWhichNothingComesIsMadeAgainWhereItEnded() throws Exception {
        try (ServerSocket learner = learner(); ReaderThread reader = reader(learner)) {
            assertThat(serve(learner, 7)).contains("from=earliest");
            assertThat(values.poll(20, TimeUnit.SECONDS)).isEqualTo("7 v");
            // Nothing more comes, and the connection stays open.
            pretendLongSilence(reader);
            assertThat(serve(learner, 8)).contains("from=7%3A1").contains("log=0000000000000abc");
            assertThat(values.poll(20, TimeUnit.SECONDS)).isEqualTo("8 v");
        }
    }

    @ParameterizedTest
    @CsvSource({"4410, GONE what was delivered at 7:1 is not retained", "4409, FAILED the learner at",
            "4503, FAILED the learner at"})
    void aCloseAfterWhichNothingCanFollowEndsTheReading(int code, String failure) throws Exception {
        try (ServerSocket learner = learner(); ReaderThread _ = reader(learner)) {
            serve(learner, 7);
            close(code);
            assertThat(values.poll(20, TimeUnit.SECONDS)).isEqualTo("7 v");
            assertThat(values.poll(20, TimeUnit.SECONDS)).startsWith(failure);
        }
    }

    @ParameterizedTest
    @CsvSource({"400, USAGE", "401, FAILED"})
    void aLearnerThatRefusesIsNotAskedAgain(int status, String exit) throws Exception {
        try (ServerSocket learner = learner(); ReaderThread _ = reader(learner); Socket socket = learner.accept()) {
            head(socket.getInputStream());
            socket.getOutputStream()
                    .write(("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            assertThat(values.poll(20, TimeUnit.SECONDS)).startsWith(exit).contains("HTTP status " + status);
        }
    }

    @Test
    void aLearnerThatNeverAnsweredIsUnreachable() throws Exception {
        ServerSocket learner = learner();
        try (ReaderThread _ = reader(learner)) {
            try (learner) {
                learner.accept().close();
            }
            assertThat(values.poll(20, TimeUnit.SECONDS)).startsWith("UNREACHABLE no learner answers at");
        }
    }

    @AfterEach
    void closeConnections() throws IOException {
        for (Socket connection : connections) {
            connection.close();
        }
    }

    private void close(int code) throws IOException {
        connections.getLast().getOutputStream().write(new byte[] {(byte) 0x88, 2, (byte) (code >> 8), (byte) code});
    }

    @Test
    void theLearnerIsAskedOnlyForTheSessionThatIsWanted() throws Exception {
        try (ServerSocket learner = learner();
                ReaderThread _ = reader(learner, ServiceCalls.plain(), new SessionId(5, 2))) {
            assertThat(serve(learner, 7)).contains("&client=5%2F2");
        }
    }

    @Test
    void aTokenThatIsBeingReplacedIsReadAgainAtTheNextTry(@TempDir Path directory) throws Exception {
        Path token = Files.writeString(directory.resolve("token"), "old");
        try (ServerSocket learner = learner(); ReaderThread _ = reader(learner, ServiceCalls.of(token, null), null)) {
            serve(learner, 7);
            assertThat(values.poll(20, TimeUnit.SECONDS)).isEqualTo("7 v");
            Files.delete(token);
            close(1_001);
            assertThat(values.poll(500, TimeUnit.MILLISECONDS)).as("the end of the reading").isNull();

            Files.writeString(token, "new");
            serve(learner, 8);

            assertThat(values.poll(20, TimeUnit.SECONDS)).isEqualTo("8 v");
        }
    }
}
