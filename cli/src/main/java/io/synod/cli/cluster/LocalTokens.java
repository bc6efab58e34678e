package io.synod.cli.cluster;

import io.synod.cli.keys.TokenCommand;
import io.synod.cli.shared.SecretFile;
import io.synod.cluster.key.HttpRole;
import io.synod.cluster.key.HttpToken;
import io.synod.cluster.property.TextFile;
import io.synod.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the tokens of a local cluster: one each for its commands, its applications and its services. */
final class LocalTokens {

    private record Owner(String name, HttpRole role, String file) {}

    private static final List<Owner> OWNERS = List.of(
            new Owner("ops", HttpRole.OPERATOR, HttpProtection.OPERATOR_TOKEN),
            new Owner("application", HttpRole.SUBMITTER, HttpProtection.APPLICATION_TOKEN),
            new Owner("cluster", HttpRole.SUBMITTER, HttpProtection.SERVICE_TOKEN));

    private static final int ENTRIES_BYTES_MAX = 1 << 20;
    private static final Pattern UP_TO_HASH = Pattern.compile("([^:]*:[^:]*:)[^\\s#,]*");

    private LocalTokens() {}

    /**
     * Makes each token whose file or entry is missing. A token without an entry was withdrawn, so it is replaced and
     * not entered again. Entries that the user has added or changed stay. If only the file is missing, the entry
     * gets a new hash, and keeps its role and its rights.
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
            StoreFiles.delete(file);
            String token = TokenCommand.draw();
            enter(owner, HttpToken.hashOf(token), lines);
            SecretFile.replace(entries, String.join("\n", lines) + "\n");
            SecretFile.replace(file, token + "\n");
        }
    }

    private static void enter(Owner owner, byte[] hash, List<String> lines) throws IOException {
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (isEntryOf(owner, line)) {
                Matcher start = UP_TO_HASH.matcher(line);
                if (!start.lookingAt()) {
                    throw new IOException(
                            "the entry of " + owner.name + " in " + HttpProtection.ENTRIES + " must be NAME:ROLE:HASH");
                }
                lines.set(i, start.group(1) + HexFormat.of().formatHex(hash) + line.substring(start.end()));
                return;
            }
        }
        lines.add(new HttpToken(owner.name, owner.role, hash).entry());
    }

    private static List<String> readLines(Path entries) throws IOException {
        return TextFile.read(entries, ENTRIES_BYTES_MAX).lines().toList();
    }

    private static boolean isEntryOf(Owner owner, String line) {
        return line.strip().startsWith(owner.name + ":");
    }
}
