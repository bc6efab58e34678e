package io.synod.storage;

import java.nio.charset.StandardCharsets;

/** Names the record of the identity in a store of an earlier format. */
public final class RocksEngine {

    public static final byte[] IDENTITY = "identity".getBytes(StandardCharsets.US_ASCII);

    private RocksEngine() {}
}
