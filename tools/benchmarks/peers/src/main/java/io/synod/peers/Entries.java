package io.synod.peers;

/** A replicated map as a client process has it. Thread-safe. */
interface Entries {

    /** Returns when the put is committed. */
    void put(int key, byte[] value) throws Exception;

    /** Sees every put that returned before; empty where there was none. */
    byte[] get(int key) throws Exception;
}
