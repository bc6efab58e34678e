package io.synod.node.policy.retention;

/**
 * The newest checkpoint of a replicated object, to which the object's later values are appended.
 *
 * @param name the checkpoint's name
 * @param instance the last instance that the checkpoint includes
 */
public record ObjectBase(String name, long instance) {}
