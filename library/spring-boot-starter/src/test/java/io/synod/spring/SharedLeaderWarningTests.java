package io.synod.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class SharedLeaderWarningTests {

    @ParameterizedTest
    @CsvSource({
            "spring.application.name=billing, leader, 1",
            "spring.application.name=billing, billing-leader, 0",
            "synod.locks.name=spring-locks, leader, 0"})
    void onlyTheDefaultRoleInLocksThatNobodyHasNamedIsWarnedOf(String property, String role, int warnings,
            CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(SynodAutoConfiguration.class, SynodIntegrationAutoConfiguration.class))
                .withBean(Synod.class, EmbeddedSynod::inMemory).withPropertyValues(property).run(context -> {
                    context.getBean(SynodLockRegistry.class).obtain(role);
                    context.getBean(SynodLockRegistry.class).obtain(role);
                });

        assertThat(output.getAll().lines().filter(line -> line.contains("synod.locks.name is not set")))
                .hasSize(warnings);
    }
}
