package io.synod.distribution;

import io.synod.cli.CompletionCommand;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Locale;

/** Makes the archives. Runs at the end of the build, by the JDK that compiled it. */
public final class Distribution {

    /** When all files were changed last, as archives say: so the same sources make the same bytes. */
    static final Instant TIME = Instant.parse("2026-01-01T00:00:00Z");

    private Distribution() {}

    /** @param args the root of the project, its version, and {@code all} archives or the {@code plain} one */
    public static void main(String[] args) throws IOException, InterruptedException {
        Path root = Path.of(args[0]);
        String version = args[1];
        String name = "synod-" + version;
        Path target = root.resolve("deploy/distribution/target");
        Path work = target.resolve("content");
        JavaRuntime.delete(work);
        deleteArchives(target);

        Content programs = new Content(work.resolve("programs"));
        Programs.add(root, version, programs);
        addFiles(root, programs);
        TarArchive.write(target.resolve(name + ".tar.gz"), programs.below(name + "/", work.resolve("archive")));

        if (args[2].equals("all")) {
            makeForPlatform(root, version, programs, target);
        }
        JavaRuntime.delete(work);
    }

    /** An archive that an earlier build made, and this one does not, would pass for one of the present sources. */
    private static void deleteArchives(Path target) throws IOException {
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(target, "synod*.{tar.gz,deb}")) {
            for (Path archive : archives) {
                Files.delete(archive);
            }
        }
    }

    /** What brings a runtime, and so is for the platform of this build alone. */
    private static void makeForPlatform(Path root, String version, Content programs, Path target)
            throws IOException, InterruptedException {
        Path work = target.resolve("content");
        String name = "synod-" + version;
        Content withRuntime = programs.below("", work.resolve("platform"));
        Programs.keepThisPlatform(withRuntime);
        Path runtime = target.resolve("runtime");
        JavaRuntime.make(runtime);
        withRuntime.addAll("runtime/", runtime);
        TarArchive.write(target.resolve(name + "-" + platform() + ".tar.gz"),
                withRuntime.below(name + "/", work.resolve("archive")));

        DebianPackage.write(root, version, withRuntime, work.resolve("debian"), target);
    }

    private static void addFiles(Path root, Content content) throws IOException {
        content.add("bin/synod", root.resolve("synod"));
        content.add("LICENSE", root.resolve("LICENSE"));
        // The script answers --help from it.
        content.add("docs/commands.md", root.resolve("docs/commands.md"));
        content.add("docs/installation.md", root.resolve("docs/installation.md"));
        content.add("lib/service.options",
                root.resolve("cli/src/main/resources/io/synod/cli/cluster/service.options"));
        content.add("completion/synod.bash", CompletionCommand.script());
        content.addAll("", root.resolve("deploy/distribution/src/main/layout"));
    }

    private static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        String processor = System.getProperty("os.arch");
        return (system.startsWith("mac") ? "macos" : system) + "-" + (processor.equals("amd64") ? "x64" : processor);
    }
}
