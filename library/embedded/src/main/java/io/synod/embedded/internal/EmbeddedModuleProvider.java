package io.synod.embedded.internal;

import io.synod.internal.attach.EmbeddedModule;

/** Has Java resolve this module for the starter. See {@link EmbeddedModule}. */
public final class EmbeddedModuleProvider implements EmbeddedModule {}
