package io.synod.cli.kubernetes;

import io.synod.cli.keys.RotationStep;
import io.synod.cli.remote.ClusterOption;
import io.synod.cli.remote.NodeResponse;
import io.synod.cli.remote.Roster;
import io.synod.cli.shared.CommandFailure;
import io.synod.cli.shared.Durations;
import io.synod.cli.shared.ExitStatus;
import io.synod.cli.shared.Pause;
import io.synod.cli.shared.Progress;
import io.synod.cli.shared.Subcommand;
import io.synod.cluster.ClusterFile;
import io.synod.cluster.key.KeyFile;
import io.synod.cluster.key.KeySource;
import io.synod.protocol.seal.KeyRing;
import io.synod.protocol.seal.KeyScope;
import io.synod.response.NodeDescriptor.KeyInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code synod secrets}: makes the secrets of a cluster on Kubernetes, and rotates the keys. */
@Command(name = "secrets", description = {
        "Makes or rotates the secrets of a cluster on Kubernetes. It runs in a pod.",
        "\"create\" creates the secrets with keys and tokens that do not exist yet. The Helm chart's job runs it.",
        "\"add\", \"promote\" and \"retire\" are the steps of a rotation, as with keygen. Run them in a member's pod. "
                + "Each waits until the members have the keys of the step before it, and prints the changed secrets "
                + "for 'kubectl replace -f -'."
})
public final class SecretsCommand extends Subcommand {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(4);
    private static final long LOOK_MILLIS = 1_000;
    /** With its default settings, a kubelet delivers a changed secret within this time. */
    private static final Duration DELIVERY_MAX = Duration.ofMinutes(2);

    enum Action {
        create, add, promote, retire
    }

    @Mixin
    private final ClusterOption cluster = new ClusterOption();

    @Parameters(index = "0", paramLabel = "ACTION", description = "${COMPLETION-CANDIDATES}")
    private Action action = Action.create;

    @Parameters(index = "1", paramLabel = "RELEASE", description = "the name of the Helm release")
    private String release = "";

    @Option(names = "--deadline", paramLabel = "TIME", converter = Durations.class,
            description = "how long to wait for the step before (default: 5m)")
    private Duration deadline = Duration.ofMinutes(5);

    @Option(names = "--certificate", paramLabel = "NAME", split = ",",
            description = "with create: also make an authority and a certificate for these names, or renew a "
                    + "certificate that lacks one of them or is in its last year")
    private List<String> certified = new ArrayList<>();

    @Override
    protected void execute() throws IOException {
        if (!release.matches("[a-z0-9]([a-z0-9.-]*[a-z0-9])?")) {
            throw new CommandFailure(ExitStatus.USAGE, "RELEASE is '" + release + "'; must be the name of a Helm"
                    + " release, which has lower-case letters, digits, dots and dashes");
        }
        if (action != Action.create && !certified.isEmpty()) {
            throw new CommandFailure(ExitStatus.USAGE, "--certificate goes with create; leave it out");
        }
        ReleaseSecrets secrets = new ReleaseSecrets(release);
        if (action == Action.create) {
            SecretsApi api = SecretsApi.ofThisPod();
            secrets.createMissing(api, out()::println);
            if (!certified.isEmpty()) {
                secrets.provideCertificate(api, certified, Instant.now(), out()::println);
            }
        } else {
            RotationStep step = RotationStep.valueOf(action.name().toUpperCase(Locale.ROOT));
            out().println(secrets.manifests(step.take(awaitTurn(step))));
        }
    }

    /** Returns the keys from which a step begins, once the services have them. */
    private KeyRing awaitTurn(RotationStep step) throws IOException {
        Progress progress = new Progress(err(), false);
        ClusterFile file = cluster.read();
        long endNanos = System.nanoTime() + deadline.toNanos();
        String said = "";
        while (true) {
            KeySource keys = file.keys();
            if (keys == null || keys.file() == null || keys.ring().scope() != KeyScope.CLUSTER) {
                throw new CommandFailure(ExitStatus.USAGE,
                        "there is no file with the cluster's keys here: run this command in a member's pod");
            }
            String obstacle = obstacle(step, keys, file);
            if (obstacle == null) {
                return keys.ring();
            }
            if (System.nanoTime() - endNanos >= 0) {
                throw new CommandFailure(ExitStatus.REFUSED, "nothing was changed, because " + obstacle);
            }
            if (!obstacle.equals(said)) {
                said = obstacle;
                progress.line("waiting, because " + obstacle);
            }
            Pause.millis(LOOK_MILLIS);
        }
    }

    /** Says why a step must not be taken yet; null if it may. A member that is down starts with the newest secret. */
    private @Nullable String obstacle(RotationStep step, KeySource keys, ClusterFile file) throws IOException {
        RotationStep next = RotationStep.next(keys.ring());
        if (next != step) {
            return "the next step for the keys in this pod is " + next.name().toLowerCase(Locale.ROOT)
                    + "; a changed secret takes a minute or two to arrive";
        }
        Roster roster = Roster.survey(file, cluster.calls(file), ANSWER_MAX).requireReached();
        List<String> own = KeyFile.fingerprints(keys.ring());
        List<String> others = roster.members().stream()
                .filter(member -> !member.isSilent() && !fingerprints(member).equals(own))
                .map(member -> member.node().toString()).toList();
        if (!others.isEmpty()) {
            return "these members do not report the keys of this pod: " + String.join(", ", others);
        }
        // Client-services share one address, so they cannot be asked one by one.
        Path path = Objects.requireNonNull(keys.file());
        return step != RotationStep.ADD && !roster.clientServices().isEmpty()
                && Files.getLastModifiedTime(path).toInstant().plus(DELIVERY_MAX).isAfter(Instant.now())
                        ? "client-services get two minutes to receive the keys of the step before"
                        : null;
    }

    private static List<String> fingerprints(NodeResponse member) {
        KeyInfo keys = member.view().keys();
        return keys == null ? List.of() : keys.fingerprints();
    }
}
