package io.synod.spring;

import org.jspecify.annotations.Nullable;

/** A bean whose failure the application's health shows. The health indicator must load without Spring Integration. */
interface HealthPart {

    /** Returns in one line why this bean does not do its work; null while it does. */
    @Nullable
    String problem();
}
