package io.synod.system.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Synod;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ComposeFilesTests {

    private static JsonNode read(String file) throws IOException {
        // SnakeYAML resolves the merge keys of the files, which Jackson's reader of YAML does not.
        Object yaml = new Yaml().load(Files.readString(Synod.root().resolve(file)));
        return new JsonMapper().valueToTree(yaml);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "docker-compose.replicas.yml"})
    void plainHttpIsPublishedOnlyOnTheLoopback(String file) throws IOException {
        assertThat(read(file).path("services").valueStream().filter(service -> service.has("ports")))
                .allSatisfy(service -> assertThat(service.path("ports").valueStream().map(JsonNode::asString))
                        .allMatch(port -> port.startsWith("127.0.0.1:")))
                .filteredOn(service -> service.path("image").asString("").startsWith("synod-")).isNotEmpty()
                .allMatch(service -> service.at("/environment/PAXOS_SECURITY_ALLOWPLAINHTTP").asBoolean(false));
    }

    /** Compose builds the images of a file in parallel, and two builds of one tag can fail. */
    @ParameterizedTest
    @ValueSource(strings = {"docker-compose.yml", "docker-compose.replicas.yml"})
    void oneServiceBuildsEachImageOfTheProjectAndNonePullsIt(String file) throws IOException {
        JsonNode compose = read(file);
        Map<String, List<JsonNode>> servicesByImage = compose.path("services").valueStream()
                .filter(service -> service.path("image").asString("").startsWith("synod-"))
                .collect(Collectors.groupingBy(service -> service.path("image").asString()));

        assertThat(servicesByImage).isNotEmpty().allSatisfy((image, services) -> assertThat(services).as(image)
                .filteredOn(service -> service.has("build"))
                .extracting(service -> "synod-" + service.at("/build/args/SERVICE").asString())
                .containsExactly(image));
        assertThat(servicesByImage.values().stream().flatMap(List::stream))
                .allSatisfy(service -> assertThat(service.path("pull_policy").asString("")).isEqualTo("never"));
    }
}
