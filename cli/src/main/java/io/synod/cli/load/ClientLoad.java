package io.synod.cli.load;

import io.synod.cli.load.generator.LoadValues;
import io.synod.client.Client;
import io.synod.protocol.RoleType;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Message;
import io.synod.role.Effects;
import io.synod.role.Links;
import io.synod.role.Role;
import io.synod.role.Sender;
import java.util.HashSet;
import java.util.Set;

/**
 * A client under load. A subclass decides in each round which values are submitted, and takes their outcomes. Only the
 * loop's thread calls these methods.
 */
abstract class ClientLoad implements Role {

    final Client client;
    private final LoadValues values;
    private final Set<Integer> opened = new HashSet<>();
    /** How many values each producer has yet to submit. */
    private final int[] due;
    private boolean running = true;
    private long unfinished;

    ClientLoad(Client client, LoadValues values) {
        this.client = client;
        this.values = values;
        this.due = new int[client.producers()];
    }

    /** Submits nothing more. */
    final void drain() {
        running = false;
    }

    /** How many values have no outcome. */
    final long unfinished() {
        return unfinished;
    }

    /** How many producers have, or had, a session. */
    final int producersOpened() {
        return opened.size();
    }

    /** Notes that a producer has opened a session, and returns whether that is its first. */
    final boolean noteOpened(int producer) {
        return opened.add(producer);
    }

    /** Has a producer submit so many more values. */
    final void addDue(int producer, int count) {
        due[producer] += count;
    }

    /** Notes that values have got their outcome. */
    final void noteEnded(int count) {
        unfinished -= count;
    }

    /** Submits the values that are due, and returns whether the client took any. */
    final boolean submitDue(long nowNanos) {
        boolean submitted = false;
        for (int producer = 0; running && producer < due.length; producer++) {
            if (due[producer] > 0
                    && client.submit(producer, values.next(producer, due[producer], nowNanos), nowNanos).isTaken()) {
                values.taken(producer, due[producer]);
                unfinished += due[producer];
                due[producer] = 0;
                submitted = true;
            }
        }
        return submitted;
    }

    @Override
    public RoleType type() {
        return client.type();
    }

    @Override
    public void useLinks(Links links) {
        client.useLinks(links);
    }

    @Override
    public void onMemberships(Memberships memberships, long nowNanos, Effects effects) {
        client.onMemberships(memberships, nowNanos, effects);
    }

    @Override
    public void onStart(long nowNanos, Effects effects) {
        client.onStart(nowNanos, effects);
    }

    @Override
    public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
        client.onMessage(from, message, nowNanos, effects);
    }

    @Override
    public long nextDeadlineNanos() {
        return client.nextDeadlineNanos();
    }

    @Override
    public void onStop(long nowNanos, Effects effects) {
        client.onStop(nowNanos, effects);
    }
}
