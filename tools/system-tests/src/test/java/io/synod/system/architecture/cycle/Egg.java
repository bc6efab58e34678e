package io.synod.system.architecture.cycle;

import io.synod.system.architecture.cycle.hen.Hen;

/** Half of a cycle of packages, to see that the rule sees one. */
public record Egg(Hen layer) {}
