package io.synod.system.members;

import io.synod.system.support.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;

/** The built checkout of the last release. */
public record LastRelease(Path root) {

    /** Returns the checkout, or skips the test if there is none. */
    public static LastRelease require(Class<?> test) {
        LastRelease release = new LastRelease(
                Path.of(System.getenv().getOrDefault("SYNOD_LAST_RELEASE", "missing")).toAbsolutePath());
        Requirement.LAST_RELEASE.orSkip(test, Files.isDirectory(release.libraries()));
        return release;
    }

    Path script() {
        return root.resolve("synod");
    }

    Path libraries() {
        return root.resolve("deploy/distribution/target/programs/lib");
    }
}
