package io.synod.cluster.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.cluster.ClusterFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Commands read YAML without Spring, and must make of a text what services make of it. */
class YamlTextTests {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set by JUnit
    Path folder;

    private ClusterFile clusterFile(String text) throws IOException {
        return ClusterFile.read(Files.writeString(folder.resolve("cluster.yml"), text));
    }

    private static Map<String, String> ofServices(String text) throws IOException {
        Map<String, String> values = new TreeMap<>();
        // The second loader is the one by which services read YAML.
        PropertySourceLoader loader =
                SpringFactoriesLoader.forDefaultResourceLocation().load(PropertySourceLoader.class).get(1);
        for (PropertySource<?> source : loader
                .load("test", new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8)))) {
            for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
                values.put(name, String.valueOf(source.getProperty(name)));
            }
        }
        return values;
    }

    private static Map<String, String> ofCommands(String text) {
        Map<String, String> values = new TreeMap<>();
        YamlText.parse(text).forEach(setting -> values.put(setting.name(), setting.value()));
        return values;
    }

    @ParameterizedTest
    @ValueSource(strings = {
            "paxos:\n  cluster:\n    name: orders\n    acceptors: 127.0.0.1:12700,127.0.0.1:12701\n",
            "paxos:\n    cluster:\n        acceptors:\n        - a:1\n        - b:2\n        learners:\n     "
                    + "     - c:3\n",
            "paxos.cluster:\n  name: a\npaxos.cluster.host: h\n",
            "---\n# remark\na: 1 # one\n\n\nb: 'x # y' # z\nc: \"x: \\\"y\\\" \\\\ \\n\"\n",
            "a: [x:1, 'y, z', \"w\"]\nb: []\nc: {}\nd:\ne: ~\nf: null\n",
            "a: yes\nb: No\nc: ON\nd: off\ne: true\nf: yEs\ng: 'yes'\nh: y\n",
            "a: 10\nb: -3\nc: 0\nd: 1.5\ne: 50ms\nf: 256MB\ng: 1.2.3.4\nh: 2026-01-01\ni: 10.0.0.1:7700\n",
            "list:\n  - name: a\n    size: 1\n  - name: b\n    more:\n      - x\n      - - y\n        - z\n",
            "list:\n-\n  a: 1\n- b\nafter: c\n",
            "'quoted name': it''s\nurl: http://host:1/path#part\nname:\n  inner:\n    deep: v\n  next: w\n",
            "a:    spaced   \nb: x   # y\nc: x#y\nd: -x\ne: 'it''s'\n",
            "a: [\n  \"x:1\",\n  y,\n]\nlevel: {root: warn, 'io.synod': debug, deep: {list: [1, {b: 2}]}}\n",
            "{\"paxos\": {\"cluster\": {\"replicas\": [\"a:1\"]}}}",
            "a: |\n  one\n   two\t# three\nb: >-\n  one\n  two\n\n  three\nc: one\n  two\nd: 'one\n  two'\n",
            "a: &x y\nb: *x\nc: &list [1, 2]\nd: *list\n",
            "a: &a {x: 1, y: 2}\nb: &b {y: 3, z: 4}\nc:\n  x: 0\n  <<: [*a, *b]\nd: {<<: *a}\n",
            "a: 010\nb: 0x10\nc: 1_000\nd: 12:30\ne: 1.10\nf: 1e3\ng: +1\nh: .inf\ni: 99999999999999999999\n",
            "a: !!str 010\nb: !!int '7'\nc: \"\\x41\\u00f6\"\n? d\n: e\n",
            "a: {0: x, 1: y}\nb: {'[c.d]': e, on: f, '2': g}\nc: [~, '', []]\n",
            "\uFEFFa: 1\r\nb:\r\n  - |\r\n    x\r\n    y\r\n",
            "%YAML 1.1\n---\na: 1\nb: 2\n...\n---\n---\nb: 3\nc: 4\n---\n",
            "", "# nothing\n", "---\n"})
    void whatIsReadIsWhatServicesRead(String text) throws IOException {
        assertThat(ofCommands(text)).isEqualTo(ofServices(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: 1\n\tkeys: secret\n", "a: 1\nb: *x\n", "a: 1\nb: 'secret", "a: 1\nb: \"secret\" y\n",
            "a: 1\nb: secret: d\n", "a: 1\nsecret", "a: 1\n  b: secret\n", "a: 1\na: secret\n", "a: 1\n```\n",
            "a: 1\n- secret\n", "a: 1\nb: [secret", "a: 1\nb: secret\u0001\n", "a: 1\nb: !!int secret\n",
            "a: 1\nb: !!map secret\n", "a: 1\nb: !!java.io.File secret\n", "a: 1\nb: {<<: secret}\n",
            "a: 1\n\t# secret\n"})
    void whatServicesRefuseIsRefusedWithItsLineButNotItsText(String text) {
        assertThatThrownBy(() -> ofServices(text)).isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> YamlText.parse(text)).isInstanceOf(ConfigurationException.class)
                .message().matches("line 2: .+").doesNotContain("secret");
    }

    @Test
    void aRefusalNamesTheFileAndWhereAnOpenQuoteBegins() throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.yml"), "paxos:\n  id: '1\n  role: replica\n");
        assertThatThrownBy(() -> ClusterFile.read(file)).hasMessageStartingWith(file + ": line 4: ")
                .hasMessageEndingWith("from line 2");
    }

    @Test
    void aSettingHasTheLineOfItsNameOrOfItsElement() {
        assertThat(YamlText.parse("a: &x 1\nb:\n  - 2\n  - 3\nc: *x\n---\nd: []\n")).extracting(Setting::line)
                .containsExactly(1, 3, 4, 5, 7);
    }

    @Test
    void aTextWithoutNamesIsRefused() {
        assertThatThrownBy(() -> YamlText.parse("# properties\npaxos.cluster.name=a\n"))
                .hasMessage("line 2: must be 'name: value'");
    }

    @Test
    void valuesWithoutEndAreRefused() {
        assertThatThrownBy(() -> YamlText.parse("a: 1\nb: &x [*x]\n")).hasMessageStartingWith("line 2: an alias");
        assertThatThrownBy(() -> YamlText.parse("a: " + "[".repeat(1_000))).hasMessageStartingWith("line 1: ");
        StringBuilder doubling = new StringBuilder("a0: &a0 [x]\n");
        for (int i = 1; i < 40; i++) {
            doubling.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertThatThrownBy(() -> YamlText.parse(doubling.toString())).hasMessageContaining("more than 100000 values");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [a:1, b:2, c:3] | [d:4]
            a:1,b:2,c:3     | [d:4]
            [a:1, b:2, c:3] | d:4
            """)
    void aLaterDocumentReplacesAWholeList(String earlier, String later) throws IOException {
        ClusterFile file = clusterFile(
                "paxos:\n  cluster.replicas: " + earlier + "\n---\npaxos.cluster:\n  Replicas: " + later + "\n");
        assertThat(file.values().get(PaxosProperties.REPLICAS)).containsExactly("d:4");
    }

    @Test
    void aDocumentOfAProfileMaySetOnlyWhatTheCommandDoesNotUse() throws IOException {
        String common = "paxos:\n  cluster.replicas: [a:1]\n";
        String ofProfile = "---\nspring.config.activate.on-profile: second\n";

        assertThat(clusterFile(common + ofProfile + "paxos.id: 1\n").learnerAddresses()).hasSize(1);
        for (String used : List.of("paxos.cluster.replicas: [b:2]", "synod.http.replica-0: b:2")) {
            assertThatThrownBy(() -> clusterFile(common + ofProfile + used)).hasMessageContaining("line 5: ")
                    .hasMessageContaining("spring.config.activate");
        }
        // A file with one document has no alternatives that a command would have to choose between.
        assertThat(clusterFile(ofProfile + common).learnerAddresses()).hasSize(1);
    }
}
