package io.synod.system.containers;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.synod.protocol.RoleType;
import io.synod.protocol.StorageId;
import io.synod.storage.StoreIdentity;
import io.synod.system.support.Commands;
import io.synod.system.support.Requirement;
import io.synod.system.support.Synod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the Helm chart renders. This needs no cluster; {@link KubernetesIT} runs the chart on one. */
class KubernetesTests {

    private static final String TEMPLATE = "helm template orders deploy/helm/synod -n shop --kube-version 1.32.0 ";
    private static final String EVERYTHING = "--set tls.secretName=t,backup.claimName=b,storage.className=c,"
            + "monitoring.podMonitor=true,monitoring.alertRules=true,monitoring.dashboards=true,monitoring.labels.a=b,"
            + "antiAffinity=required,nodeSelector.a=b,tolerations[0].key=a,image.pullSecrets[0]=p,javaOptions=-Da=b,"
            + "jwt.issuer=https://id.example,jwt.serviceAccounts=true,jwt.subjects.a[0]=read:stream:a,"
            + "priorityClassName=high,podAnnotations.a=1,topologySpreadConstraints[0].maxSkew=1,"
            + "topologySpreadConstraints[0].topologyKey=z,topologySpreadConstraints[0].whenUnsatisfiable=DoNotSchedule,"
            + "ingress.enabled=true,ingress.host=log.example,ingress.className=c,ingress.tlsSecretName=outer,"
            + "ingress.controllerNamespace=7,ingress.annotations.a=1,ingress.serviceAnnotations.b=2,"
            + "terminationGracePeriodSeconds=2000000";
    private static final Map<String, Class<? extends HasMetadata>> KINDS = Map.of("Service", Service.class,
            "ConfigMap", ConfigMap.class, "ServiceAccount", ServiceAccount.class, "StatefulSet", StatefulSet.class,
            "Deployment", Deployment.class, "PodDisruptionBudget", PodDisruptionBudget.class,
            "NetworkPolicy", NetworkPolicy.class, "Ingress", Ingress.class);

    /** Knows no field but those of the model, which by itself keeps what it does not know. */
    private static final YAMLMapper STRICT = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1;

                @Override
                public Boolean hasAnySetter(Annotated annotated) {
                    return false;
                }
            })
            .build();

    @TempDir
    private Path directory;

    @BeforeEach
    void needsHelm() {
        Requirement.HELM.orSkip(getClass(), Commands.exists("helm"));
    }

    /** Runs a line of bash, and leaves out what Helm says about the chart's links to rules and dashboards. */
    private static Commands.Ended shell(String line) {
        return Commands.run(Duration.ofMinutes(1),
                List.of("bash", "-o", "pipefail", "-c", "set -f; " + line + " 2>&1 | grep -v 'found symbolic link'"));
    }

    /** Returns the objects that a command prints, by their kinds and names. */
    private static Map<String, JsonNode> objects(String command) throws IOException {
        Commands.Ended helm = shell(command);
        assertThat(helm.exit()).as(helm.output()).isZero();
        Map<String, JsonNode> objects = new TreeMap<>();
        try (MappingIterator<JsonNode> documents = STRICT.readerFor(JsonNode.class).readValues(helm.output())) {
            for (JsonNode object : documents.readAll()) {
                String name = object.path("kind").asText() + "/" + object.at("/metadata/name").asText();
                assertThat(objects.put(name, object)).as(name).isNull();
            }
        }
        return objects;
    }

    private static JsonNode at(Map<String, JsonNode> objects, String name, String pointer) {
        assertThat(objects).containsKey(name);
        return requireNonNull(objects.get(name)).at(pointer);
    }

    @Test
    void theManifestsAreThoseThatTheChartRenders() throws IOException {
        assertThat(shell("deploy/kubernetes/render").output())
                .as("deploy/kubernetes/render > deploy/kubernetes/synod.yaml")
                .isEqualTo(Files.readString(Synod.root().resolve("deploy/kubernetes/synod.yaml")));
    }

    /** The checks of a later update or rollback rely on this note. */
    @Test
    void theChartNotesTheFormatThatThisVersionWrites() throws IOException {
        JsonNode noted = at(objects("deploy/kubernetes/render"), "ConfigMap/synod-members", "/data/store-format");

        assertThat(StoreIdentity.draw("synod", RoleType.ACCEPTOR, 0, new StorageId(1, 1), new Random(1)).toLines())
                .contains("format=" + noted.asText());
    }

    /** Kubernetes refuses to change these fields, so other values would keep a running cluster from an update. */
    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet/acceptor", "StatefulSet/proposer", "StatefulSet/learner", "Deployment/client"})
    void theManifestsKeepTheNamesAndSelectorsOfTheRelease(String name) throws IOException {
        JsonNode spec = at(objects("deploy/kubernetes/render"), name, "/spec");
        String role = name.substring(name.indexOf('/') + 1);

        assertThat(spec.path("selector"))
                .hasToString("{\"matchLabels\":{\"app.kubernetes.io/name\":\"" + role + "\"}}");
        assertThat(spec.at("/updateStrategy/type").asText().equals("OnDelete")).isEqualTo(role.equals("acceptor"));
        assertThat(spec.path("serviceName").asText(role)).isEqualTo(role);
        assertThat(spec.path("volumeClaimTemplates").findValues("metadata")).map(JsonNode::toString)
                .isEqualTo(
                        role.equals("acceptor") || role.equals("learner") ? List.of("{\"name\":\"data\"}") : List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", EVERYTHING, EVERYTHING + ",separateRoles=true"})
    void everyFieldIsOneOfTheApiAndEverySelectorFindsPods(String options) throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + options);
        List<JsonNode> pods = objects.values().stream().map(object -> object.at("/spec/template/metadata/labels"))
                .filter(JsonNode::isObject).toList();

        for (JsonNode object : objects.values()) {
            String kind = object.path("kind").asText();
            if (KINDS.containsKey(kind)) {
                assertThat(STRICT.treeToValue(object, KINDS.get(kind)).getMetadata().getNamespace()).isEqualTo("shop");
            }
            List<JsonNode> selectors = kind.equals("Service") ? List.of(object.at("/spec/selector"))
                    : object.findValues("matchLabels");
            assertThat(selectors).filteredOn(selector -> selector.toString().contains("app.kubernetes.io"))
                    .allSatisfy(selector -> assertThat(pods).as("%s %s", kind, selector)
                            .anyMatch(labels -> labels.properties().containsAll(selector.properties())));
        }
    }

    @Test
    void aClientServiceHasNeitherTheClustersKeysNorTheOperatorsToken() throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + "--set separateRoles=true");

        assertThat(at(objects, "Deployment/orders-client", "").findValuesAsText("secretName"))
                .containsExactlyInAnyOrder("orders-client-keys", "orders-http", "orders-certificate");
        assertThat(at(objects, "StatefulSet/orders-acceptor", "").findValuesAsText("secretName"))
                .containsExactlyInAnyOrder("orders-keys", "orders-http", "orders-operator", "orders-certificate");
        assertThat(at(objects, "ConfigMap/orders-members", "/data/cluster.properties").asText())
                .contains("paxos.cluster.learners=orders-learner-0.orders-learner.shop.svc.cluster.local:7800,");
    }

    @Test
    void byDefaultTheJobMakesACertificateForEveryNameAndAllPodsUseIt() throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + "--set separateRoles=true,backup.claimName=b");

        assertThat(at(objects, "Job/orders-secrets", "/spec/template/spec/containers/0/args/1").asText()
                .replace("$(POD_NAMESPACE)", "shop").split(",", -1)).contains("orders-api.shop",
                        "orders-client.shop.svc.cluster.local", "*.orders-acceptor.shop.svc.cluster.local",
                        "*.orders-proposer.shop.svc", "*.orders-learner");
        for (String name : List.of("StatefulSet/orders-acceptor", "Deployment/orders-client")) {
            assertThat(at(objects, name, "").findValuesAsText("scheme")).containsOnly("HTTPS");
            assertThat(at(objects, name, "").findValuesAsText("name")).contains("SERVER_SSL_BUNDLE");
        }
        assertThat(at(objects, "CronJob/orders-backup", "").findValuesAsText("name")).contains("SYNOD_CA_FILE");
        assertThat(objects.toString()).doesNotContain("ALLOWPLAINHTTP");
    }

    @Test
    void plainHttpIsAllowedOnlyInNewPodsAndAnOwnCertificateNeedsNoAuthority() throws IOException {
        Map<String, JsonNode> plain = objects(TEMPLATE + "--set tls.enabled=false");

        assertThat(at(plain, "StatefulSet/orders", "").findValuesAsText("scheme")).containsOnly("HTTP");
        assertThat(plain.keySet()).filteredOn(name -> at(plain, name, "").toString().contains("ALLOWPLAINHTTP"))
                .containsExactly("StatefulSet/orders");
        assertThat(plain + " " + objects(TEMPLATE + EVERYTHING)).doesNotContain("--certificate", "orders-authority",
                "orders-certificate");
    }

    @Test
    void theRulesAndTheDashboardsAreThoseOfTheProject() throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + EVERYTHING);

        assertThat(at(objects, "PrometheusRule/orders", "/spec"))
                .isEqualTo(STRICT.readTree(Synod.root().resolve("deploy/prometheus/rules/synod.yml").toFile()));
        assertThat(at(objects, "ConfigMap/orders-dashboards", "/data/synod-overview.json").asText())
                .isEqualTo(Files.readString(Synod.root().resolve("deploy/grafana/dashboards/overview.json")));
    }

    @Test
    void aLargeNumberOfAFileStaysAWholeNumber() throws IOException {
        Path values = Files.writeString(directory.resolve("values.yaml"),
                "properties: {paxos.learner.retention.instances: 20000000, paxos.learner.can-trim: false}");

        assertThat(at(objects(TEMPLATE + "-f " + values), "StatefulSet/orders", "/spec/template/spec/containers/0/env"))
                .map(JsonNode::toString)
                .contains("{\"name\":\"PAXOS_LEARNER_RETENTION_INSTANCES\",\"value\":\"20000000\"}",
                        "{\"name\":\"PAXOS_LEARNER_CANTRIM\",\"value\":\"false\"}");
    }

    @Test
    void theChartIsADependencyUnderANameOfItsOwn() throws IOException {
        Files.writeString(directory.resolve("Chart.yaml"), """
                {apiVersion: v2, name: shop, version: 1.0.0,
                 dependencies: [{name: synod, version: ">=0.0.0-0", condition: synod.enabled}]}""");

        Map<String, JsonNode> objects = objects("""
                mkdir %1$s/charts && cp -RL deploy/helm/synod %1$s/charts && helm template parent %1$s \
                  --kube-version 1.32.0 --set global.a=b,synod.enabled=true,synod.fullnameOverride=log"""
                .formatted(directory));

        assertThat(objects).containsKeys("StatefulSet/log", "Service/log-api");
        assertThat(objects.toString()).doesNotContain("parent");
    }

    @ParameterizedTest
    @CsvSource({"52, false, true", "53, false, false", "43, true, true", "53, true, false"})
    void aNameIsShortenedOnlyIfItDoesNotFit(int length, boolean separateRoles, boolean kept) throws IOException {
        String release = "r".repeat(length);

        Map<String, JsonNode> objects =
                objects(TEMPLATE.replace("orders", release) + EVERYTHING + ",separateRoles=" + separateRoles);

        Map.of("StatefulSet/", 52, "CronJob/", 52, "Service/", 63, "Job/", 63).forEach((kind, max) -> assertThat(
                objects.keySet()).noneMatch(name -> name.startsWith(kind) && name.length() > kind.length() + max));
        assertThat(objects.containsKey("StatefulSet/" + release + (separateRoles ? "-acceptor" : ""))).isEqualTo(kept);
    }

    @Test
    void aNamespaceAndATagOfDigitsAreTexts() throws IOException {
        Path values = Files.writeString(directory.resolve("values.yaml"), "image: {tag: 20261230}");

        JsonNode all = STRICT.valueToTree(objects(TEMPLATE + EVERYTHING + " -n 2026 -f " + values));

        assertThat(all.findValues("namespace")).map(JsonNode::textValue).containsOnly("2026");
        assertThat(all.findValuesAsText("image")).containsOnly("synod-replica:20261230");
    }

    @Test
    void thePlatformMayAssignTheIds() throws IOException {
        assertThat(objects(TEMPLATE + EVERYTHING + ",podSecurityContext.runAsUser=null,"
                + "podSecurityContext.runAsGroup=null,podSecurityContext.fsGroup=null").toString())
                .contains("runAsNonRoot").doesNotContain("runAsUser", "runAsGroup", "\"fsGroup\"");
    }

    /** A release that was always upgraded with --reuse-values may have none of these values. */
    @Test
    void aValueThatAnEarlierReleaseLacksHasItsDefault() throws IOException {
        assertThat(objects(TEMPLATE + "--set podSecurityContext=null,podAnnotations=null,priorityClassName=null,"
                + "ingress=null,topologySpreadConstraints=null,terminationGracePeriodSeconds=null,"
                + "fullnameOverride=null")).isEqualTo(objects(TEMPLATE));
        assertThat(objects(TEMPLATE + "--set podSecurityContext=null").toString()).doesNotContain("runAsUser");
    }

    @Test
    void aPodTakesTheUsualFieldsAndEachRoleIsSpreadByItself() throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + EVERYTHING + ",separateRoles=true");

        for (String role : List.of("acceptor", "learner")) {
            JsonNode spec = at(objects, "StatefulSet/orders-" + role, "/spec");
            assertThat(spec.at("/template/metadata/annotations/a").textValue()).isEqualTo("1");
            assertThat(spec.at("/template/spec/priorityClassName").textValue()).isEqualTo("high");
            assertThat(spec.at("/template/spec/terminationGracePeriodSeconds")).hasToString("2000000");
            assertThat(spec.at("/template/spec/topologySpreadConstraints/0/labelSelector"))
                    .isEqualTo(spec.path("selector"));
        }
    }

    @Test
    void theIngressPassesOnlyTheApplicationsPathsOn() throws IOException {
        Map<String, JsonNode> objects = objects(TEMPLATE + EVERYTHING);

        assertThat(at(objects, "Ingress/orders-api", "").findValuesAsText("path")).containsExactly("/api", "/ws");
        assertThat(at(objects, "Ingress/orders-api", "/spec/tls/0/hosts/0").asText()).isEqualTo("log.example");
        assertThat(at(objects, "NetworkPolicy/orders-ingress", "").findValue("kubernetes.io/metadata.name").textValue())
                .isEqualTo("7");
        assertThat(at(objects, "Service/orders-api", "/metadata/annotations/b").textValue()).isEqualTo("2");
        assertThat(objects(TEMPLATE)).doesNotContainKeys("Ingress/orders-api", "NetworkPolicy/orders-ingress");
    }

    @ParameterizedTest
    @CsvSource({"ingress.enabled=true, needs ingress.host", "enabled=false, condition: synod.enabled",
            "'ingress.enabled=true,ingress.host=a', needs ingress.controllerNamespace",
            "'tls.enabled=false,tls.secretName=t', leave one of the two out"})
    void aValueThatCannotWorkAloneSaysWhatItNeeds(String values, String need) {
        Commands.Ended helm = shell(TEMPLATE + "--set " + values);

        assertThat(helm.exit()).isNotZero();
        assertThat(helm.output()).contains(need);
    }

    @ParameterizedTest
    @CsvSource({"replica=5, replica", "replicas=32, replicas", "storage.size=10GB, size",
            "antiAffinity=hard, antiAffinity"})
    void aWrongValueIsRefusedByItsName(String value, String name) {
        Commands.Ended helm = shell(TEMPLATE + "--set " + value);

        assertThat(helm.exit()).isNotZero();
        assertThat(helm.output()).contains("schema", name);
    }
}
