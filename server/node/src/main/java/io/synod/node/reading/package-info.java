/** Pages of the delivered log and subscriptions to it, whichever server or process carries them. */
@NullMarked
package io.synod.node.reading;

import org.jspecify.annotations.NullMarked;
