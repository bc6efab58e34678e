package io.synod.node.learner.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.learner.log.DeliveredLog;
import io.synod.node.learner.log.Deliveries;
import io.synod.node.learner.log.Logs;
import io.synod.node.learner.peer.FailureMessage;
import io.synod.protocol.LogPosition;
import io.synod.protocol.stream.ConsumerFault;
import io.synod.response.ConsumerFailure;
import io.synod.response.ConsumerOwnership;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The messages of errors are bounded, belong to one failure each, and do not outlast an erasure (rule W7). */
class FailureMessagesTests {

    private static final ConsumerFault FAULT = new ConsumerFault(LogPosition.atStartOf(1), "s", "Bad", false, 1);

    private final DeliveredLog log = Logs.inMemory(16, 1 << 20);
    private final List<FailureMessage> ofPeers = new ArrayList<>();
    private final FailureMessages messages = new FailureMessages(log, () -> this.messages.keep(ofPeers));

    private static ConsumerOwnership stuck(String name, String since) {
        return new ConsumerOwnership("log", name, null, null, null, 2, 1, null, null,
                new ConsumerFailure(true, false, "1:0", "s", "Bad", null, 1, since), List.of());
    }

    private @Nullable String messageOf(ConsumerOwnership consumer) {
        messages.refresh(consumer);
        return Objects.requireNonNull(messages.shown(consumer, _ -> true).failure()).message();
    }

    @Test
    void aMessageBelongsToOneFailureOfOneConsumer() {
        messages.report(stuck("a", "noon"), FAULT, "why");
        messages.report(stuck("a", "noon"), new ConsumerFault(FAULT.position(), "s", "Other", false, 1), "void");
        assertThat(messageOf(stuck("a", "noon"))).isEqualTo("why");
        assertThat(messageOf(stuck("a", "night"))).isNull();
        assertThat(messageOf(stuck("b", "noon"))).isNull();
    }

    @Test
    void longMessagesAreCutAndTheOldestGo() {
        String face = Character.toString(0x1F600);
        for (int i = 0; i <= FailureMessages.HELD_MAX; i++) {
            messages.report(stuck("c" + i, "noon"), FAULT, i == 1 ? face.repeat(600) : "why");
        }
        assertThat(messageOf(stuck("c0", "noon"))).isNull();
        assertThat(messageOf(stuck("c1", "noon"))).isEqualTo(face.repeat(FailureMessages.LENGTH_MAX) + "...");
    }

    private ConsumerOwnership reportBatch(@Nullable String next, String error) {
        ConsumerOwnership consumer = new ConsumerOwnership("log", "a", next, null, null, 2, 1, null, null,
                new ConsumerFailure(true, false, null, "s", error, null, 1, "noon"), List.of());
        messages.report(consumer, new ConsumerFault(LogPosition.NOWHERE, "s", error, false, 1), "why");
        return consumer;
    }

    @Test
    void theMessageOfABatchNeedsTheRightToReadTheWholeLog() {
        ConsumerOwnership consumer = reportBatch(null, "Bad");
        assertThat(messageOf(consumer)).isEqualTo("why");
        assertThat(Objects.requireNonNull(messages.shown(consumer, "s"::equals).failure()).message()).isNull();
    }

    @Test
    void aRenewalBringsNoMessageOfABatchBackAfterAnErasure() {
        log.append(Deliveries.of(1));
        log.erasures().recover(1);
        assertThat(messageOf(reportBatch(null, "Bad"))).isNull();
        assertThat(messageOf(reportBatch("1:0", "Bad"))).isNull();
        assertThat(messageOf(reportBatch("2:0", "Bad"))).isEqualTo("why");
        assertThat(messageOf(reportBatch("1:0", "io.synod.SynodException"))).isEqualTo("why");
    }

    @Test
    void aPeerThatLagsBringsNoMessageBackAfterAnErasure() {
        messages.report(stuck("a", "noon"), FAULT, "why");
        ofPeers.addAll(messages.held());
        log.erasures().recover(1);
        assertThat(messageOf(stuck("a", "noon"))).isNull();
    }
}
