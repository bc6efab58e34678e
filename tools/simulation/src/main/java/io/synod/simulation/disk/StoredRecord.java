package io.synod.simulation.disk;

/** The record of an instance, or of the snapshot at an instance. */
public record StoredRecord(boolean isSnapshot, long instance, byte[] bytes) {}
