package io.synod.cli.keys;

import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.SecretFile;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.ConfigurationException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod token}: makes a token for HTTP, and prints its entry for the configuration. */
@Command(
        name = "token",
        description = {
                "Makes a token for HTTP.",
                "Writes the token to a file that only you can read. Prints the token's entry (name, role and hash), to "
                        + "be added to paxos.security.tokens or as a line of paxos.security.tokens-file."
        })
public final class TokenCommand extends Subcommand {

    private static final int BYTES = 32;
    /** So that who finds one lying about sees what it is. */
    private static final String PREFIX = "synod_";

    @Parameters(index = "0", paramLabel = "NAME",
            description = "The token's owner, for the audit log. May have letters, digits, dots, dashes and "
                    + "underscores.")
    private String name = "";

    @Parameters(index = "1", paramLabel = "ROLE",
            description = "reader (may read), submitter (may also submit) or operator (may do everything).")
    private HttpRole role = HttpRole.READER;

    @Parameters(index = "2..*", paramLabel = "RIGHT",
            description = "Limits the token to the names that begin with a prefix: read:KIND:PREFIX or "
                    + "write:KIND:PREFIX, such as write:stream:orders-. KIND is stream, consumer, object or lock. "
                    + "An operator may also have erase:stream:PREFIX and skip:object:PREFIX. Default: all names.")
    private List<String> rights = new ArrayList<>();

    @Option(names = "--out", paramLabel = "FILE",
            description = "A new file for the token. Default: NAME.token.")
    private @Nullable Path out;

    @Override
    protected void execute() {
        Path file = out == null ? Path.of(name + ".token") : out;
        String entry = create(name, role, rights, file);
        err().println("the token of " + name + " is in " + file);
        String warning = HttpToken.parse("NAME", entry).warning();
        if (warning != null) {
            err().println("warning: " + warning);
        }
        out().println(entry);
    }

    /** Returns a new random token. */
    public static String draw() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /**
     * Draws a token, writes it to a new file, and returns its entry for the configuration.
     *
     * @throws CommandFailure if the name is wrong, or the file exists
     */
    public static String create(String name, HttpRole role, Path file) {
        return create(name, role, List.of(), file);
    }

    private static String create(String name, HttpRole role, List<String> rights, Path file) {
        String token = draw();
        String entry;
        try {
            Grant grant = rights.isEmpty() ? Grant.ALL : Grant.parse(rights);
            entry = new HttpToken(name, role, HttpToken.hashOf(token), grant).entry();
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, String.valueOf(e.getMessage()), e);
        }
        try {
            HttpToken.parse("NAME", entry);
        } catch (ConfigurationException e) {
            throw new CommandFailure(ExitStatus.USAGE, "NAME is '" + name
                    + "'; must be 1 to 64 letters, digits, dots, dashes and underscores", e);
        }
        SecretFile.create(file, token + "\n");
        return entry;
    }
}
