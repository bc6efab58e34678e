/** The file layer, through which nodes and the command line make their own files durable. */
@NullMarked
package io.synod.file;

import org.jspecify.annotations.NullMarked;
