package io.synod.cli.cluster;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The option that says where the cluster keeps its files. */
public final class DataOption {

    private static final Pattern COMMAND =
            Pattern.compile("\\./synod (up|start|stop|restart|rejoin|recover|repair|status|trim|members)\\b");

    @Option(names = "--data", paramLabel = "DIR", defaultValue = "${env:SYNOD_DATA:-data}",
            description = "where the cluster keeps its files (default: SYNOD_DATA, or ./data)")
    private Path directory = Path.of("data");

    public DataDirectory directory() {
        return DataDirectory.of(directory);
    }

    /** Returns a text whose commands name the directory too, where they would take another without. */
    public String hint(String text) {
        return hint(text, directory);
    }

    /** Does the same for the directory of another option. */
    public static String hint(String text, Path directory) {
        String usual = System.getenv("SYNOD_DATA");
        return directory.equals(Path.of(usual == null || usual.isBlank() ? "data" : usual)) ? text
                : COMMAND.matcher(text).replaceAll("$0 --data " + Matcher.quoteReplacement(directory.toString()));
    }
}
