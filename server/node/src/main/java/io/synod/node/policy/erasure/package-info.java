/** Decides what a learner hides from its readers, and what it rewrites, because of erasures (rules E2 to E4). */
@NullMarked
package io.synod.node.policy.erasure;

import org.jspecify.annotations.NullMarked;
