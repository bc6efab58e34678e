package io.synod.system.api.clients;

import static io.synod.system.api.clients.Clients.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Await;
import io.synod.system.support.Commands;
import io.synod.system.support.FreePorts;
import io.synod.system.support.ProcessCluster;
import io.synod.system.support.Synod;
import io.synod.system.support.http.Certificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/** An nginx with the block of {@code docs/operate/several-machines.md}, and the test's addresses and files. */
final class Nginx implements AutoCloseable {

    private static final String DEBIANS = "/usr/sbin/nginx";

    /** The workers stay root, like the test, since only root may enter the test's directory. */
    private static final String FRAME = """
            daemon off;
            user root;
            worker_processes 2;
            pid nginx.pid;
            error_log stderr warn;
            events {}
            http {
              access_log off;
              client_body_temp_path body;
              proxy_temp_path proxy;
              fastcgi_temp_path fastcgi;
              scgi_temp_path scgi;
              uwsgi_temp_path uwsgi;
              include synod.conf;
            }
            """;

    private final int port = FreePorts.ofMember() + 1_000;
    private final Path log;
    private final Process process;

    /**
     * Makes a proxy before replicas that serve plain HTTP.
     *
     * @param changes texts of the block, and what a test wants in their place
     */
    Nginx(ProcessCluster cluster, Certificates certificates, Map<String, String> changes) throws IOException {
        this(id -> cluster.httpPort("replica-" + id), "http", certificates, changes);
    }

    /** @param scheme that of the replicas */
    Nginx(IntUnaryOperator ports, String scheme, Certificates certificates, Map<String, String> changes)
            throws IOException {
        Path directory = Files.createTempDirectory(certificates.directory(), "nginx");
        String block = Pattern.compile("(?s)```nginx\n(.*?)```")
                .matcher(Files.readString(Synod.root().resolve("docs/operate/several-machines.md"))).results()
                .findFirst()
                .orElseThrow().group(1).replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/run/nginx-synod", "probes")
                .replace("/etc/nginx/authority.pem", certificates.authority().toString())
                .replace("/etc/nginx/synod.", certificates.directory() + "/learner-0.");
        for (Map.Entry<String, String> change : changes.entrySet()) {
            assertThat(block).contains(change.getKey());
            block = block.replace(change.getKey(), change.getValue());
        }
        block = block.replace("proxy_pass https:", "proxy_pass " + scheme + ":");
        for (int id = 0; id < 3; id++) {
            block = block.replace("10.0.0." + (id + 1) + ":850" + id, "127.0.0.1:" + ports.applyAsInt(id));
        }
        assertThat(block).as("only the test's addresses").doesNotContain("10.0.0.")
                .doesNotContainPattern("(server|listen) (?!127\\.|\\{)");
        Files.writeString(directory.resolve("synod.conf"), block);
        Files.writeString(directory.resolve("nginx.conf"), FRAME);
        log = directory.resolve("nginx.log");
        process = new ProcessBuilder(Commands.exists("nginx") ? "nginx" : DEBIANS, "-p", directory.toString(), "-c",
                "nginx.conf").redirectErrorStream(true).redirectOutput(log.toFile()).start();
        Await.until("nginx listens", SOON, () -> !process.isAlive() || Files.exists(directory.resolve("nginx.pid")));
        assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
    }

    static boolean isPossible() {
        return Commands.exists("nginx") || Files.isExecutable(Path.of(DEBIANS));
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    /** Stops nginx, and puts its log into the test's report. */
    @Override
    public void close() throws IOException {
        process.destroy();
        var _ = process.onExit().join();
        System.out.println(Files.readString(log));
    }
}
