package io.synod.protocol.message;

/**
 * The rolling hash of the delivered log up to an instance (rule S13).
 *
 * @param instance in a {@link Report}, a multiple of {@link io.synod.protocol.ProtocolLimits#HASH_INTERVAL_INSTANCES}
 * @param hash the hash of everything delivered up to and including that instance
 */
public record PrefixHash(long instance, long hash) {}
