package io.synod.spring;

import org.jspecify.annotations.Nullable;

/**
 * A bean that reports its failures to the health indicator. The indicator uses this interface instead of the adapter
 * classes, so that the indicator also loads without Spring Integration.
 */
interface HealthPart {

    /** Returns one line that says why this bean is not working, or null if the bean has no problem. */
    @Nullable
    String problem();
}
