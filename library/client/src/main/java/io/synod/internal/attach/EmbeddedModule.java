package io.synod.internal.attach;

/**
 * A service that {@code synod.embedded} provides and that the starter uses, so that Java resolves that module whenever
 * it is on the module path. An optional {@code requires} resolves nothing, and an application that configures its
 * member by properties has no reason to require the module itself.
 */
public interface EmbeddedModule {}
