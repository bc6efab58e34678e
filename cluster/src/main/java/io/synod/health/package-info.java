/**
 * Assesses the health of a cluster. A {@link io.synod.health.Survey} asks the services, a
 * {@link io.synod.health.ServiceReport} reads each answer, and the {@link io.synod.health.Verdict} summarizes the
 * reports. The command {@code status} and the console both use these classes, so they give the same assessment.
 */
@NullMarked
package io.synod.health;

import org.jspecify.annotations.NullMarked;
