package io.synod.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.synod.Member;
import io.synod.MemberStatus;
import io.synod.Statistics;
import io.synod.Synod;
import java.util.function.ToDoubleFunction;

/**
 * Registers the meters of a {@link Synod}. They are the counter {@code synod.submissions}, which is tagged by outcome,
 * and the gauges {@code synod.submissions.under.way} (in bytes), {@code synod.copies.stopped} and
 * {@code synod.copies.warnings}. An embedded member adds the gauges {@code synod.member.votes},
 * {@code synod.member.leader}, {@code synod.member.members}, {@code synod.member.behind} (in instances) and
 * {@code synod.member.problems}.
 */
record SynodMetrics(Synod synod) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        count(registry, "decided", Statistics::decided);
        count(registry, "refused", Statistics::refused);
        count(registry, "unknown", Statistics::unknown);
        Gauge.builder("synod.submissions.under.way", synod, it -> it.statistics().bytesUnderWay()).baseUnit("bytes")
                .description("Values and commands that have no outcome yet").register(registry);
        Gauge.builder("synod.copies.stopped", synod, it -> it.stoppedCopies().size())
                .description("Copies of replicated objects that answer no call, and are not closed").register(registry);
        Gauge.builder("synod.copies.warnings", synod, it -> it.copyWarnings().size())
                .description("Problems with which copies of replicated objects go on, such as refused snapshots")
                .register(registry);
        synod.member().ifPresent(member -> bindMember(registry, member));
    }

    private static void bindMember(MeterRegistry registry, Member member) {
        gauge("votes", member, status -> status.votes() ? 1 : 0)
                .description("1 while the embedded member votes, or else 0").register(registry);
        gauge("leader", member, status -> status.leader().orElse(-1))
                .description("The id of the member that leads; -1 while none is known").register(registry);
        gauge("members", member, status -> status.members().size())
                .description("The present members of the cluster").register(registry);
        gauge("behind", member, MemberStatus::instancesBehind).baseUnit("instances")
                .description("Decided instances that the embedded member does not have yet").register(registry);
        gauge("problems", member, status -> status.problems().size())
                .description("Reasons why the cluster cannot count on the embedded member").register(registry);
    }

    private static Gauge.Builder<Member> gauge(String name, Member member, ToDoubleFunction<MemberStatus> value) {
        return Gauge.builder("synod.member." + name, member, it -> value.applyAsDouble(it.status()));
    }

    private void count(MeterRegistry registry, String outcome, ToDoubleFunction<Statistics> value) {
        FunctionCounter.builder("synod.submissions", synod, it -> value.applyAsDouble(it.statistics()))
                .tag("outcome", outcome).description("Values and commands that were submitted, by their outcome")
                .register(registry);
    }
}
