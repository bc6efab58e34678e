package io.synod.protocol.message;

import io.synod.protocol.StorageId;

/**
 * Acceptor to acceptor, before the log is formed (created): record my storage id, and say whether you already know
 * another id for me.
 *
 * @param storageId the sender's storage id
 */
public record Form(StorageId storageId) implements AcceptorMessage {}
