package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Synod;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A process that runs one source file with the library of a release, at the cluster of a data directory. */
final class ReleasedApplication implements AutoCloseable {

    /** Each round uses a stream, an object and a lock, checks what they return, and prints its number. */
    static final String ROUNDS = """
            import io.synod.*;
            import io.synod.lock.*;

            public class Application {
                public interface Counter {
                    @Command long add();
                }

                public static class Plain implements Counter {
                    private long count;

                    public long add() {
                        return ++count;
                    }
                }

                public static void main(String[] args) throws Exception {
                    try (var synod = Synod.connect(java.nio.file.Path.of(args[0]));
                            var counter = synod.replicate("counter", Counter.class, new Plain());
                            var locks = new Locks(synod, "locks")) {
                        Log<String> log = synod.log(Codec.TEXT);
                        while (System.in.available() == 0) {
                            try (Lease lease = locks.acquire("orders")) {
                                long round = counter.call().add();
                                History<String> history = log.stream("rounds").read();
                                if (history.values().size() != round - 1) {
                                    throw new AssertionError(history.values() + " in round " + round);
                                }
                                log.append(Append.of("round " + round).to("rounds").ifUnchanged(history)).join();
                                System.out.println(round);
                            }
                            Thread.sleep(50);
                        }
                    }
                }
            }
            """;

    /** Runs a consumer before and after a line of input, and prints the number of an attempt that succeeds. */
    static final String CONSUMER = """
            import io.synod.*;

            public class Application {
                public static void main(String[] args) throws Exception {
                    try (var synod = Synod.connect(java.nio.file.Path.of(args[0]))) {
                        for (int attempt = 0; attempt == 0 || attempt == 1 && System.in.read() > 0; attempt++) {
                            synod.log(Codec.TEXT).append(Append.of("order").to("orders")).join();
                            LogConsumer<String> mail = synod.log(Codec.TEXT).consumer("mail").streams("orders");
                            try {
                                mail.process(entry -> {
                                    mail.close();
                                    return Append.of("sent " + entry.value()).to("mails");
                                });
                                System.out.println(attempt);
                            } catch (ConflictException e) {
                                System.out.println("conflict");
                            }
                        }
                    }
                }
            }
            """;

    private static final Duration SOON = Duration.ofSeconds(90);

    private final Synod.Running running;

    ReleasedApplication(Release release, Path data, String source) throws IOException {
        Path directory = Files.createTempDirectory(data.getParent(), "application");
        List<String> command = new ArrayList<>(Synod.quickJava());
        try (Stream<Path> jars = Files.list(release.libraries())) {
            command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-cp",
                    jars.filter(jar -> jar.getFileName().toString().matches("synod-(client|cluster|common)-\\d.*"))
                            .map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                    Files.writeString(directory.resolve("Application.java"), source).toString(),
                    data.resolve("cluster.properties").toString()));
        }
        Path out = directory.resolve("application.out");
        Path err = directory.resolve("application.err");
        running = new Synod.Running(
                new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start(),
                "application", out, err);
    }

    String out() {
        return running.out();
    }

    String err() {
        return running.err();
    }

    void awaitMore() {
        long wanted = running.out().lines().count() + 10;
        Await.until("the application goes on", SOON, () -> {
            assertThat(running.process().isAlive()).as(running::err).isTrue();
            return running.out().lines().count() >= wanted;
        });
    }

    /** Ends the application, and returns the number of its last round. */
    long end() throws IOException {
        running.process().getOutputStream().write('\n');
        running.process().getOutputStream().flush();
        return Long.parseLong(running.await(SOON).requireOk().out().lines().toList().getLast());
    }

    @Override
    public void close() {
        running.process().destroyForcibly();
    }
}
