/** The files of a cluster on several hosts: {@code synod init}, and the directory that it writes. */
@NullMarked
package io.synod.cli.site;

import org.jspecify.annotations.NullMarked;
