/** Synod in Spring Boot applications. */
@NullMarked
package io.synod.spring;

import org.jspecify.annotations.NullMarked;
