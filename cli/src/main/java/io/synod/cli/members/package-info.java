/** The commands that change a running cluster's members or its protocol level. */
@NullMarked
package io.synod.cli.members;

import org.jspecify.annotations.NullMarked;
