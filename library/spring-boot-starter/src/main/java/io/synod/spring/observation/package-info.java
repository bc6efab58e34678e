/** Carries a trace from an append to the handler of its values, by Micrometer Observation. It is no API. */
@NullMarked
package io.synod.spring.observation;

import org.jspecify.annotations.NullMarked;
