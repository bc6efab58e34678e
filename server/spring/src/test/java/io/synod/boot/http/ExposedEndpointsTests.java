package io.synod.boot.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.boot.endpoint.BackupEndpoint;
import io.synod.boot.endpoint.ContinueEndpoint;
import io.synod.boot.endpoint.LocalCalls;
import io.synod.boot.endpoint.MembersEndpoint;
import io.synod.boot.endpoint.PaxosEndpoint;
import io.synod.boot.endpoint.RejoinEndpoint;
import io.synod.boot.endpoint.RepairEndpoint;
import io.synod.boot.endpoint.ScrubEndpoint;
import io.synod.boot.endpoint.TrimEndpoint;
import io.synod.cluster.key.HttpRole;
import io.synod.node.api.Api;
import io.synod.node.http.Call;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.endpoint.web.WebEndpointsSupplier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

class ExposedEndpointsTests {

    /** Lets Spring Boot discover the endpoints. */
    private static ExposedEndpoints with(String property, String value) {
        LocalCalls calls = new LocalCalls(Api.TABLE, List.of());
        AtomicReference<ExposedEndpoints> made = new AtomicReference<>();
        new WebApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(EndpointAutoConfiguration.class, WebEndpointAutoConfiguration.class))
                // SpringApplication does the same, so that "read-only" names a constant.
                .withInitializer(
                        context -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
                .withPropertyValues("management.endpoints.web.exposure.include=*",
                        "management." + property + "=" + value)
                .withBean(PaxosEndpoint.class, calls).withBean(RejoinEndpoint.class, calls)
                .withBean(MembersEndpoint.class, calls).withBean(TrimEndpoint.class, calls)
                .withBean(BackupEndpoint.class, calls).withBean(ContinueEndpoint.class, calls)
                .withBean(ScrubEndpoint.class, calls).withBean(RepairEndpoint.class, calls)
                .run(context -> made.set(new HttpConfiguration().exposedEndpoints(
                        context.getBean(WebEndpointsSupplier.class), context.getBean(WebEndpointProperties.class),
                        context.getEnvironment())));
        return Objects.requireNonNull(made.get());
    }

    private static boolean permits(ExposedEndpoints settings, String method, String path) {
        return settings.permits(Objects.requireNonNull(Api.TABLE.find(method, path)));
    }

    @ParameterizedTest
    @CsvSource({"scrub,POST,/actuator/scrub", "repair,POST,/actuator/repair", "repair,PUT,/actuator/repair/file"})
    void scrubsAndRepairsAreRestrictedByTheirOwnEndpoints(String endpoint, String method, String path) {
        assertThat(permits(with("endpoint.trim.access", "none"), method, path)).isTrue();
        assertThat(permits(with("endpoint." + endpoint + ".access", "read-only"), method, path)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"endpoint.members.access,unrestricted,true,true", "endpoint.members.access,read-only,true,false",
            "endpoint.members.access,none,false,false", "endpoint.members.enabled,false,false,false",
            "endpoint.trim.access,none,true,true", "endpoints.access.default,none,false,false",
            "endpoints.access.max-permitted,read-only,true,false", "endpoints.enabled-by-default,false,false,false",
            "endpoints.web.exposure.exclude,members,false,false"})
    void springBootsPropertiesRestrictAnOperatorsCalls(String property, String value, boolean reads, boolean changes) {
        ExposedEndpoints settings = with(property, value);

        assertThat(permits(settings, "GET", "/actuator/members")).isEqualTo(reads);
        assertThat(permits(settings, "POST", "/actuator/members")).isEqualTo(changes);
        assertThat(permits(settings, "POST", "/api/values")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"endpoints.web.base-path,/manage,/manage/backup", "endpoints.web.base-path,/,/backup",
            "endpoints.web.path-mapping.backup,copies,/actuator/copies"})
    void aMovedEndpointAnswersOnlyAtItsNewPath(String property, String value, String moved) {
        ExposedEndpoints settings = with(property, value);

        assertThat(settings.tablePath(moved)).isEqualTo("/actuator/backup");
        assertThat(settings.tablePath(moved + "/store/a")).isEqualTo("/actuator/backup/store/a");
        assertThat(Api.TABLE.find("POST", settings.tablePath("/actuator/backup"))).isNull();
        assertThat(settings.servedPath("/actuator/backup/{path...}")).isEqualTo(moved + "/{path...}");
        assertThat(settings.tablePath("/api/values")).isEqualTo("/api/values");
    }

    @ParameterizedTest
    @CsvSource({"endpoint.trim.access,read-only,false", "endpoint.trim.enabled,false,false",
            "endpoints.access.default,read-only,false", "endpoints.access.max-permitted,read-only,false",
            "endpoints.web.exposure.exclude,trim,false", "endpoint.members.access,none,true",
            "endpoints.web.path-mapping.trim,cut,true"})
    void whatStopsATrimStopsAnErasure(String property, String value, boolean isPermitted) {
        ExposedEndpoints settings = with(property, value);

        assertThat(permits(settings, "POST", "/actuator/trim")).isEqualTo(isPermitted);
        assertThat(permits(settings, "POST", "/api/erasures")).isEqualTo(isPermitted);
        assertThat(permits(settings, "POST", "/api/retention")).isEqualTo(isPermitted);
        assertThat(permits(settings, "GET", "/api/erasures/latest")).isTrue();
    }

    /** Spring Boot restricts its own two endpoints itself, and a checkpoint is an application's data. */
    @Test
    void aReadOnlyServiceTakesNoChangeThatIsAnOperators() {
        ExposedEndpoints settings = with("endpoints.access.max-permitted", "read-only");

        assertThat(Api.TABLE.calls())
                .filteredOn(call -> !Call.reads(call.method()) && call.right() == HttpRole.OPERATOR)
                .filteredOn(settings::permits).extracting(Call::id)
                .containsExactlyInAnyOrder("setLogger", "rebuildIntegrationGraph", "storeCheckpoint",
                        "deleteCheckpoint");
    }

    @Test
    void originsThatMayReadEndpointsMayReadNothingElse() {
        ExposedEndpoints settings = with("endpoints.web.cors.allowed-origins", "https://example.org");

        assertThat(Objects.requireNonNull(settings.cors("/actuator/paxos")).getAllowedOrigins())
                .containsExactly("https://example.org");
        assertThat(settings.cors("/api/values")).isNull();
    }
}
