package io.synod.runtime.peer;

import io.synod.protocol.BitMixer;
import io.synod.protocol.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The clients that have answered this node's challenge, keyed by incarnation. The table is consulted for every
 * datagram, so it is a hash table with linear probing. A list also orders the clients by when they last sent something.
 * A full table forgets the client that has been silent for longest.
 */
final class ClientTable {

    private final int clientsMax;
    private @Nullable Peer[] slots;
    private int size;
    private @Nullable Peer oldest;
    private @Nullable Peer newest;

    ClientTable(int clientsMax) {
        this.clientsMax = clientsMax;
        this.slots = new @Nullable Peer[64];
    }

    int size() {
        return size;
    }

    /** Returns the client with the given incarnation, or null if that client is not in the table. */
    @Nullable
    Peer find(long incarnation) {
        return slots[slotOf(incarnation)];
    }

    /** Notes that a client in the table has sent something. */
    void touch(Peer client) {
        if (client.newer != null) {
            unlink(client);
            append(client);
        }
    }

    /**
     * Adds a client that is not in the table. If the table is full, the client that has been silent for longest is
     * removed.
     */
    Peer add(long incarnation) {
        Peer silent = oldest;
        if (size >= clientsMax && silent != null) {
            remove(silent);
        }
        if (2 * (size + 1) > slots.length) {
            grow();
        }
        Peer client = new Peer(NodeId.client(incarnation));
        slots[slotOf(incarnation)] = client;
        append(client);
        size++;
        return client;
    }

    private void remove(Peer client) {
        unlink(client);
        size--;
        int gap = slotOf(client.node.incarnation());
        slots[gap] = null;
        // Reinsert the clients that follow the freed slot. They may have probed past that slot while it was taken.
        int mask = slots.length - 1;
        for (int slot = (gap + 1) & mask; slots[slot] != null; slot = (slot + 1) & mask) {
            Peer moved = slots[slot];
            slots[slot] = null;
            slots[slotOf(moved.node.incarnation())] = moved;
        }
    }

    private void grow() {
        @Nullable Peer[] before = slots;
        slots = new @Nullable Peer[2 * before.length];
        for (Peer client : before) {
            if (client != null) {
                slots[slotOf(client.node.incarnation())] = client;
            }
        }
    }

    /** Returns the slot that holds a client, or the free slot where that client belongs. */
    private int slotOf(long incarnation) {
        int mask = slots.length - 1;
        int slot = (int) BitMixer.mix(incarnation) & mask;
        for (Peer client = slots[slot]; client != null; client = slots[slot]) {
            if (client.node.incarnation() == incarnation) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void append(Peer client) {
        client.older = newest;
        client.newer = null;
        if (newest == null) {
            oldest = client;
        } else {
            newest.newer = client;
        }
        newest = client;
    }

    private void unlink(Peer client) {
        Peer older = client.older;
        Peer newer = client.newer;
        if (older == null) {
            oldest = newer;
        } else {
            older.newer = newer;
        }
        if (newer == null) {
            newest = older;
        } else {
            newer.older = older;
        }
        client.older = null;
        client.newer = null;
    }
}
