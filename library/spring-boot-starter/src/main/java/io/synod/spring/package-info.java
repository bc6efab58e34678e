/** Auto-configuration of Synod for Spring Boot applications, and components for Spring Integration. */
@NullMarked
package io.synod.spring;

import org.jspecify.annotations.NullMarked;
