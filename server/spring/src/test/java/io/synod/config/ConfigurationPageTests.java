package io.synod.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.cluster.PropertyNames;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The properties that there are, {@code docs/configuration.md}, and the names that commands know are the same. */
class ConfigurationPageTests {

    private static final Pattern ROW = Pattern.compile("^\\| `(paxos\\.[a-z0-9.-]+)` \\|", Pattern.MULTILINE);

    private static Set<String> names(String prefix, Class<?> type) {
        Set<String> names = new TreeSet<>();
        for (RecordComponent component : type.getRecordComponents()) {
            String name = prefix + "."
                    + component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            if (component.getType().isRecord()) {
                names.addAll(names(name, component.getType()));
            } else {
                names.add(name);
            }
        }
        return names;
    }

    @Test
    void thePageListsEveryPropertyAndNoOther() throws IOException {
        String page = Files.readString(Path.of("../../docs/configuration.md"));
        Set<String> listed = new TreeSet<>();
        Matcher row = ROW.matcher(page);
        while (row.find()) {
            listed.add(row.group(1));
        }
        assertThat(listed).isEqualTo(names("paxos", PaxosProperties.class));
    }

    @Test
    void commandsKnowEveryPropertyAndNoOther() {
        assertThat(PropertyNames.all()).isEqualTo(names("paxos", PaxosProperties.class));
    }
}
