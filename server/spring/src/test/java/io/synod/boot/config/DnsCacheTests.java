package io.synod.boot.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.Security;
import java.util.Objects;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("changes a property of the whole JVM")
class DnsCacheTests {

    private static final String FAILED_LOOKUPS = "networkaddress.cache.negative.ttl";

    @ParameterizedTest
    @CsvSource({"10, 1", "0, 0", "60, 60"})
    void onlyTheDefaultCacheTimeOfFailedLookupsIsChanged(String configured, String expected) {
        String before = Objects.requireNonNullElse(Security.getProperty(FAILED_LOOKUPS), "10");
        Security.setProperty(FAILED_LOOKUPS, configured);
        try {
            DnsCache.lowerDefaults();

            assertThat(Security.getProperty(FAILED_LOOKUPS)).isEqualTo(expected);
        } finally {
            Security.setProperty(FAILED_LOOKUPS, before);
        }
    }
}
