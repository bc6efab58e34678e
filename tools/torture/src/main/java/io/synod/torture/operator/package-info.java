/** Does to a tortured cluster what the manual tells its operator to do: repairs, replacements, backups and new logs. */
@NullMarked
package io.synod.torture.operator;

import org.jspecify.annotations.NullMarked;
