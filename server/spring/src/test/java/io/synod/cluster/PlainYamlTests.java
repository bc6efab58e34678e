package io.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.support.SpringFactoriesLoader;

/** Commands read YAML by themselves: what they make of a text is what services make of it, or nothing. */
class PlainYamlTests {

    private static Map<String, String> ofServices(String text) throws IOException {
        Map<String, String> values = new TreeMap<>();
        // The first loader is the one by which services read their files.
        PropertySourceLoader loader =
                SpringFactoriesLoader.forDefaultResourceLocation().load(PropertySourceLoader.class).getFirst();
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
        PlainYaml.parse(text).forEach(setting -> values.put(setting.name(), setting.value()));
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
            "", "# nothing\n", "---\n"})
    void whatIsReadIsWhatServicesRead(String text) throws IOException {
        assertThat(ofCommands(text)).isEqualTo(ofServices(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: 1\nb:\n\tc: 1\n", "a: 1\nb: |\n  text\n", "a: 1\nb: &x y\n", "a: 1\nb: *x\n",
            "a: 1\nb: !!str x\n",
            "a: 1\nb: {c: d}\n", "a: 1\nb: 'x\n", "a: 1\nb: \"x\" y\n", "a: 1\nb: c: d\n", "a: 1\nb\n",
            "a: 1\n  b: 2\n", "a: 1\na: 2\n",
            "a: 1\nb: 010\n", "a: 1\nb: 0x10\n", "a: 1\nb: 1_000\n", "a: 1\nb: 12:30\n", "a: 1\nb: 1.10\n",
            "a: 1\nb: 1e3\n",
            "a: 1\n---\nb: 2\n", "a: 1\nb: [x,\n  y]\n", "a: 1\nb: \"\\x41\"\n", "a: 1\n```\n",
            "a: 1\n- b\n"})
    void anythingElseIsRefusedWithItsLine(String text) {
        assertThatThrownBy(() -> PlainYaml.parse(text)).isInstanceOf(ConfigurationException.class)
                .message().matches("line [23]: .+");
    }

    @Test
    void aLineThatIsRefusedIsNotRepeated() {
        assertThatThrownBy(() -> PlainYaml.parse("paxos:\n\tkeys: secret\n")).message().doesNotContain("secret");
    }
}
