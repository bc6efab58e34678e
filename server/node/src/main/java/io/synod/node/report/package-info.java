/** What a node tells operators about itself, whichever server carries it. */
@NullMarked
package io.synod.node.report;

import org.jspecify.annotations.NullMarked;
