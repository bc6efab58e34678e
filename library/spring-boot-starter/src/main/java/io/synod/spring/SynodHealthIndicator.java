package io.synod.spring;

import io.synod.Member;
import io.synod.MemberStatus;
import io.synod.Position;
import io.synod.Synod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports the health of the connection to the cluster. The status is down if a channel adapter or a copy of a
 * replicated object has failed. It is also down if the indicator asks the acceptors where the log ends, and fewer than
 * a quorum answer. Warnings about copies appear as details, and do not change the status. The status is out of
 * service if the cluster answers, but cannot count on the embedded member.
 */
final class SynodHealthIndicator extends AbstractHealthIndicator {

    private static final long ANSWER_SECONDS_MAX = 2;

    private final Synod synod;
    private final Supplier<Stream<HealthPart>> parts;

    SynodHealthIndicator(Synod synod, Supplier<Stream<HealthPart>> parts) {
        super("the cluster does not report where the log ends");
        this.synod = synod;
        this.parts = parts;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        List<String> problems = new ArrayList<>(synod.stoppedCopies());
        parts.get().flatMap(part -> Stream.ofNullable(part.problem())).forEach(problems::add);
        List<String> warnings = synod.copyWarnings();
        if (!warnings.isEmpty()) {
            builder.withDetail("warnings", warnings);
        }
        // A member that is down should show its state too.
        var unused = showMember(builder);
        if (!problems.isEmpty()) {
            builder.down().withDetail("problems", problems);
            return;
        }
        Position position = synod.position().get(ANSWER_SECONDS_MAX, TimeUnit.SECONDS);
        builder.up().withDetail("log", position.log()).withDetail("instance", position.instance());
        // A member with an empty disk learns that it has lost its data only when it hears the others, as it has by now.
        if (!showMember(builder)) {
            builder.outOfService();
        }
    }

    /** Adds the details of the embedded member, and returns false if there is one and it has a problem. */
    private boolean showMember(Health.Builder builder) {
        MemberStatus status = synod.member().map(Member::status).orElse(null);
        if (status == null) {
            return true;
        }
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("id", status.id());
        details.put("state", status.state().name());
        status.leader().ifPresent(leader -> details.put("leader", leader));
        details.put("members", status.members());
        details.put("instancesBehind", status.instancesBehind());
        details.put("problems", status.problems());
        builder.withDetail("member", details);
        return status.problems().isEmpty();
    }
}
