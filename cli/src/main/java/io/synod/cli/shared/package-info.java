/**
 * What commands of all kinds share: exit statuses and failures, which cluster is meant, how its services are called.
 */
@NullMarked
package io.synod.cli.shared;

import org.jspecify.annotations.NullMarked;
