package io.synod.system.members;

import io.synod.protocol.Levels;
import io.synod.system.support.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The built checkout of a release.
 *
 * @param level the highest protocol level that the release speaks
 * @param requirement the requirement that is not met if a part of the checkout is not built
 */
public record Release(Path root, int level, Requirement requirement) {

    /** Returns the last release, or skips the test if there is no checkout of it. */
    public static Release last(Class<?> test) {
        return require(test, Requirement.LAST_RELEASE, "SYNOD_LAST_RELEASE", 7);
    }

    /** Returns version 0.4.0, or skips the test if there is no checkout of it. */
    public static Release version040(Class<?> test) {
        return require(test, Requirement.RELEASE_040, "SYNOD_RELEASE_040", 4);
    }

    private static Release require(Class<?> test, Requirement requirement, String variable, int level) {
        Path root = Path.of(System.getenv().getOrDefault(variable, "missing")).toAbsolutePath();
        Release release = new Release(root, level, requirement);
        requirement.orSkip(test, Files.isDirectory(release.libraries()));
        return release;
    }

    /** Returns the line that this version's {@code synod upgrade} prints for a cluster that the release has formed. */
    public String upgradeMessage() {
        return "all speak protocol level " + Levels.OWN.highest() + (speaksTheHighestLevel() ? " already" : " now");
    }

    boolean speaksTheHighestLevel() {
        return level == Levels.OWN.highest();
    }

    Path script() {
        return root.resolve("synod");
    }

    Path libraries() {
        return root.resolve("deploy/distribution/target/programs/lib");
    }
}
