package io.synod.storage;

import java.io.IOException;

/** The next start would refuse a store that is open now. The message names the file and the way out. */
public final class DamagedStoreException extends IOException {

    public DamagedStoreException(StoreIdentity store, String damage) {
        super(damage + StoreDirectory.wayBack(store));
    }
}
