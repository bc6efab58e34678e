/**
 * The records of a node's responses over HTTP. A node writes them as JSON and the command line reads them, so the name
 * of a component is the name of a member on the wire.
 */
@NullMarked
package io.synod.response;

import org.jspecify.annotations.NullMarked;
