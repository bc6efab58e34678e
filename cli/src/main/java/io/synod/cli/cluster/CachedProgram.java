package io.synod.cli.cluster;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Progress;
import io.synod.protocol.NodeType;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.Locale;

/**
 * Tells the script of {@code synod run} how to start a service with the {@link ClassArchive}. The script itself must
 * become the service, so this program only prints the arguments of {@code java}, one on each line. It prints nothing if
 * there can be no cache, and the script then starts the service without one.
 */
public final class CachedProgram {

    private CachedProgram() {}

    /** @param arguments the role, such as {@code acceptor} */
    public static void main(String[] arguments) {
        NodeType type = NodeType.valueOf(arguments[0].toUpperCase(Locale.ROOT));
        Installation installation = Installation.current();
        Progress progress = new Progress(new PrintWriter(System.err, false, Charset.defaultCharset()), false);
        try {
            ClassArchive archive = ClassArchive.prepare(installation, progress);
            if (archive != null) {
                System.out.println(String.join("\n", installation.program(type, archive)));
            }
        } catch (CommandFailure e) {
            // A host may have the jars of only its own role.
            progress.line("starting without a class archive, which is slower: " + e.getMessage());
        }
    }
}
