package io.synod.cli.cluster;

import io.synod.cli.keys.TokenCommand;
import io.synod.cli.shared.SecretFile;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the tokens of a local cluster: one each for its commands, its applications and its services. */
final class LocalTokens {

    private record Owner(String name, HttpRole role, String file) {}

    private static final List<Owner> OWNERS = List.of(
            new Owner("ops", HttpRole.OPERATOR, HttpProtection.OPERATOR_TOKEN),
            new Owner("application", HttpRole.SUBMITTER, HttpProtection.APPLICATION_TOKEN),
            new Owner("cluster", HttpRole.SUBMITTER, HttpProtection.SERVICE_TOKEN));

    private static final int ENTRIES_BYTES_MAX = 1 << 20;

    private LocalTokens() {}

    /**
     * Makes each token whose file or entry is missing. A token without an entry was withdrawn, so it is replaced and
     * not entered again. Entries that the user has added or changed stay.
     */
    static void makeMissing(Path directory) throws IOException {
        Path entries = directory.resolve(HttpProtection.ENTRIES);
        List<String> lines = new ArrayList<>(Files.exists(entries) ? readLines(entries) : List.of());
        for (Owner owner : OWNERS) {
            Path file = directory.resolve(owner.file);
            if (Files.exists(file) && lines.stream().anyMatch(line -> isEntryOf(owner, line))) {
                continue;
            }
            // The token's file is written last, so that the next start repeats a step that was cut short.
            Files.deleteIfExists(file);
            String token = TokenCommand.draw();
            lines.removeIf(line -> isEntryOf(owner, line));
            lines.add(new HttpToken(owner.name, owner.role, HttpToken.hashOf(token)).entry());
            SecretFile.replace(entries, String.join("\n", lines) + "\n");
            SecretFile.replace(file, token + "\n");
        }
    }

    private static List<String> readLines(Path entries) throws IOException {
        return TextFile.read(entries, ENTRIES_BYTES_MAX, TextFile.Comments.OF_WHOLE_LINES).lines().toList();
    }

    private static boolean isEntryOf(Owner owner, String line) {
        return line.strip().startsWith(owner.name + ":");
    }
}
