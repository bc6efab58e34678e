/** Writes values and events as JSON, and notices where a class no longer fits what is stored. It needs Jackson. */
@NullMarked
package io.synod.spring.json;

import org.jspecify.annotations.NullMarked;
