package io.synod.client;

import io.synod.client.output.RefusalReason;
import io.synod.protocol.message.KeyLocated;
import io.synod.simulation.node.Roles;
import java.util.SequencedMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Clients that are broken on purpose, each at one point. */
public final class ClientMutants {

    private ClientMutants() {}

    private static Roles with(ClientRules rules) {
        return new Roles() {
            @Override
            public Client client(ClientSettings settings, RandomGenerator random) {
                return new Client(settings, random, rules);
            }
        };
    }

    /** What may yet be decided is called refused, which means that it certainly will not be. */
    public static Roles callsTheUnknownRefused() {
        return with(new ClientRules() {
            @Override
            RefusalReason refusal(@Nullable RefusalReason certain) {
                return certain == null ? RefusalReason.NOT_SENT : certain;
            }
        });
    }

    /** The turn of a value with an idempotency key is taken for its delivery. */
    public static Roles takesTheTurnOfAKeyForItsPlace() {
        return with(new ClientRules() {
            @Override
            long instanceOfKey(long deliveredAt, long turn) {
                return turn;
            }
        });
    }

    /** The newest announcement is taken for that of the next value, whichever number it names. */
    public static Roles takesAnyAnnouncementForTheNext() {
        return with(new ClientRules() {
            @Override
            @Nullable
            KeyLocated takeAnnounced(SequencedMap<Long, KeyLocated> early, long instance, long number) {
                return early.isEmpty() ? null : early.pollLastEntry().getValue();
            }
        });
    }
}
