package io.synod.system.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Append;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.system.support.Await;
import io.synod.system.support.Tags;
import java.util.Objects;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The last release beside this version. */
@Tag(Tags.MEMBERS)
@Tag(Tags.SLOW)
@Order(1)
class LastReleaseIT extends ReleaseScenarios {

    @Override
    Release findRelease() {
        return Release.last(getClass());
    }

    @Test
    void theReleasedLibraryTakesAConsumerOverWhereItsOwnerLeftIt() throws Exception {
        try (var synod = io.synod.Synod.connect(clusterFile(shared().synod()))) {
            var log = synod.log(Codec.TEXT);
            ConsumerClaim<String> owner = Objects.requireNonNull(log.consumer("mail").claim());
            owner.move(log.append(Append.of("handled").to("orders")).join().next());
            try (var attempts = start(shared().synod(), ReleasedApplication.CONSUMER)) {
                Await.until("it has ordered", SOON, () -> log.stream("orders").read().values().contains("order"));
                owner.close();
                attempts.end();
                assertThat(attempts.out()).isEqualTo("0\n1\n");
            }
            assertThat(log.stream("mails").read().values()).containsExactly("sent order", "sent order");
        }
    }
}
