package io.synod.cli;

import io.synod.Synod;
import io.synod.acceptor.view.AcceptorView;
import io.synod.cli.remote.ResponseReader;
import io.synod.client.view.ClientView;
import io.synod.cluster.http.ServiceCalls;
import io.synod.proposer.ProposerView;
import io.synod.response.Members;
import io.synod.response.NodeDescriptor;
import io.synod.response.ValuePage;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Loads the classes that commands need, without a cluster and without sending anything. The script {@code synod} runs
 * this once for each build, while the JVM records the loaded classes in an archive that later commands start from.
 */
final class TrainingRun {

    /** The system property that makes the command line do this run before its command. */
    static final String PROPERTY = "synod.training";

    private static final String CLASS_ENDING = ".class";

    private TrainingRun() {}

    static void run() {
        try {
            loadClasses();
        } catch (IOException | GeneralSecurityException | ClassNotFoundException e) {
            throw new IllegalStateException("the training run of the command line failed", e);
        }
    }

    private static void loadClasses() throws IOException, GeneralSecurityException, ClassNotFoundException {
        for (Class<?> member : List.of(SynodCommand.class, Synod.class, ServiceCalls.class)) {
            loadJarOf(member);
        }
        JsonMapper.shared().readTree("{\"a\": [1, 2.5, 12345678901, true, null, \"b\"]}").at("/a/0").asString();
        // Reading records loads the JDK's parsers of annotations and of generic types.
        for (Class<? extends Record> type : List.of(NodeDescriptor.class, AcceptorView.class, ProposerView.class,
                ClientView.class, Members.class, ValuePage.class)) {
            var _ = ResponseReader.read(MissingNode.getInstance(), type);
        }
        Cipher.getInstance("AES/GCM/NoPadding");
        Mac.getInstance("HmacSHA256");
        // The connection is only prepared. Nothing opens it.
        URI.create("http://127.0.0.1/").toURL().openConnection();
        ServiceCalls calls = ServiceCalls.plain();
        calls.client();
        calls.closeClient();
    }

    private static void loadJarOf(Class<?> member) throws IOException, ClassNotFoundException {
        URI location = URI.create(member.getProtectionDomain().getCodeSource().getLocation().toString());
        try (JarFile jar = new JarFile(new File(location))) {
            for (String entry : jar.stream().map(JarEntry::getName).toList()) {
                if (entry.startsWith("io/") && entry.endsWith(CLASS_ENDING)) {
                    String name = entry.substring(0, entry.length() - CLASS_ENDING.length()).replace('/', '.');
                    Class.forName(name, false, member.getClassLoader());
                }
            }
        }
    }
}
