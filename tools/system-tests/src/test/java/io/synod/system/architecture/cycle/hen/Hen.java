package io.synod.system.architecture.cycle.hen;

import io.synod.system.architecture.cycle.Egg;
import org.jspecify.annotations.Nullable;

/** The other half. */
public record Hen(@Nullable Egg hatchedFrom) {}
