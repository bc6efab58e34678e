package io.synod.role;

/**
 * A change that a role asks its store to make durable. Each role has its own kinds of writes, which that role's store
 * understands.
 */
public interface Write {}
