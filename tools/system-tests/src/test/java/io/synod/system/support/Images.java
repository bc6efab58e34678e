package io.synod.system.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;
import org.testcontainers.DockerClientFactory;

/**
 * The images that the project's Dockerfile makes: of the sources in the long tier, otherwise of the archive of this
 * build.
 */
public final class Images {

    private static final Duration BUILD_MAX = Duration.ofMinutes(10);
    private static final boolean COMPILE = Boolean.getBoolean("synod.images.compile");

    private Images() {}

    /** Returns whether containers can be run here. */
    public static boolean arePossible() {
        return Commands.exists("docker") && DockerClientFactory.instance().isDockerAvailable();
    }

    /** Builds the images of some services, as {@code synod-acceptor} and so on; quick when nothing has changed. */
    public static void build(List<String> services) {
        buildIn(COMPILE ? Synod.root() : contextWithArchive(Synod.root(), Synod.archive(".tar.gz")), "latest",
                services);
    }

    /** Builds the images of some services from the archive of another checkout, under a tag of their own. */
    public static void buildOf(Path checkout, String tag, List<String> services) throws IOException {
        try (Stream<Path> files = Files.list(checkout.resolve("deploy/distribution/target"))) {
            Path archive = files.filter(file -> file.toString().matches(".*/synod-[\\d.]+tar\\.gz")).findFirst()
                    .orElseThrow();
            buildIn(contextWithArchive(checkout, archive), tag, services);
        }
    }

    private static void buildIn(Path context, String tag, List<String> services) {
        // All images begin with this stage. What follows it is mostly the training of one JVM, so the images are made
        // side by side.
        dockerBuild(context, "--target", "build");
        services.parallelStream().forEach(
                service -> dockerBuild(context, "--build-arg", "SERVICE=" + service, "--tag",
                        "synod-" + service + ":" + tag));
    }

    private static void dockerBuild(Path context, String... options) {
        List<String> command = new ArrayList<>(List.of("docker", "build"));
        command.addAll(List.of(options));
        command.add(context.toString());
        Commands.Ended build = Commands.run(BUILD_MAX, command);
        assertThat(build.exit()).as("%s: %s", command, build.output()).isZero();
    }

    private static Path contextWithArchive(Path root, Path archive) {
        Path context = Synod.root().resolve("tools/system-tests/target/image-context");
        try (Stream<Path> scripts = Files.list(root.resolve("deploy/docker"))) {
            FileSystemUtils.deleteRecursively(context);
            for (Path file : Stream.concat(scripts, Stream.of(root.resolve("Dockerfile"), archive)).toList()) {
                Path copy = context.resolve(root.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
            }
            return context;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
