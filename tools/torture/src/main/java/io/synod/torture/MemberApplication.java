package io.synod.torture;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import io.synod.torture.application.ApplicationServer;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** An application with an embedded member. A tortured cluster of embedded members runs it in each of its processes. */
public final class MemberApplication {

    private static final String MEMBERS = "paxos.cluster.replicas";

    private MemberApplication() {}

    /**
     * Runs until the process is ended.
     *
     * @param args the member's id, the cluster file, the cluster's key file, the member's directory, and the Unix
     *     socket at which the application takes its orders
     */
    public static void main(String[] args) throws IOException {
        Properties cluster = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(args[1]))) {
            cluster.load(file);
        }
        cluster.putAll(System.getProperties());
        EmbeddedSynod.Builder member = EmbeddedSynod.member(Integer.parseInt(args[0]), cluster.getProperty(MEMBERS));
        for (String name : cluster.stringPropertyNames()) {
            if (name.startsWith("paxos.") && !name.equals(MEMBERS)) {
                member = member.property(name, cluster.getProperty(name));
            }
        }
        Synod synod = member.keyFile(Path.of(args[2])).directory(Path.of(args[3])).start();
        // The torture stops a member in good order by a signal, while calls are under way.
        Runtime.getRuntime().addShutdownHook(new Thread(synod::close, "close"));
        ApplicationServer.serve(synod, Path.of(args[4]));
    }
}
