package io.synod.system.members;

import io.synod.protocol.Levels;
import io.synod.system.support.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The built checkout of a release.
 *
 * @param level the highest protocol level that the release speaks
 */
public record Release(Path root, int level) {

    /** Returns the last release, or skips the test if there is no checkout of it. */
    public static Release last(Class<?> test) {
        Path root = Path.of(System.getenv().getOrDefault("SYNOD_LAST_RELEASE", "missing")).toAbsolutePath();
        Release release = new Release(root, 7);
        Requirement.LAST_RELEASE.orSkip(test, Files.isDirectory(release.libraries()));
        return release;
    }

    /** Returns the line that this version's {@code synod upgrade} prints for a cluster that the release has formed. */
    public String upgradeMessage() {
        int highest = Levels.OWN.highest();
        return "all speak protocol level " + highest + (level == highest ? " already" : " now");
    }

    Path script() {
        return root.resolve("synod");
    }

    Path libraries() {
        return root.resolve("deploy/distribution/target/programs/lib");
    }
}
