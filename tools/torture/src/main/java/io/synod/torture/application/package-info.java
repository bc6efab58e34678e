/**
 * The application that uses the Java library in a torture, either in the torture's process or inside an embedded
 * member. The application only does what it is asked, and the torture records each call before it asks.
 */
@NullMarked
package io.synod.torture.application;

import org.jspecify.annotations.NullMarked;
