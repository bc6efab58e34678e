package io.synod.node.learner.checkpoint;

import io.synod.protocol.LogId;

/** A log whose protocol level a test chooses. */
public record LogAtLevel(LogId id, int level) implements CheckpointStore.Log {}
