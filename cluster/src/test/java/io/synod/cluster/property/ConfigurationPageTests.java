package io.synod.cluster.property;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * The tables of {@code docs/reference/configuration.md} are what {@link PaxosProperties} declares. With
 * {@code -Dsynod.properties.rewrite=true} they are written again.
 */
class ConfigurationPageTests {

    private static final Path PAGE = Path.of("../docs/reference/configuration.md");
    private static final String HEAD = "| property | default | allowed | meaning |\n|---|---|---|---|\n";

    @Test
    void thePageHasTheRowOfEveryPropertyUnderItsTopic() throws IOException {
        String page = Files.readString(PAGE);
        for (Property.Topic topic : Property.Topic.values()) {
            String heading =
                    topic.name().charAt(0) + topic.name().substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
            assertThat(page).contains("\n## " + heading + "\n");
            int table = page.indexOf("| property |", page.indexOf("\n## " + heading + "\n"));
            String rows = PaxosProperties.all().stream().filter(property -> property.topic() == topic)
                    .map(ConfigurationPageTests::row).collect(Collectors.joining());
            page = page.substring(0, table) + HEAD + rows + page.substring(page.indexOf("\n\n", table) + 1);
        }
        if (Boolean.getBoolean("synod.properties.rewrite")) {
            Files.writeString(PAGE, page);
        }
        assertThat(Files.readString(PAGE)).as("CONTRIBUTING.md says how the page is written again").isEqualTo(page);
    }

    private static String row(Property<?> property) {
        return ("| `" + property + "` | " + Objects.requireNonNullElse(property.byDefault(), "") + " | "
                + allowed(property.type()) + " | " + property.meaning() + " |\n").replace("  ", " ");
    }

    private static String allowed(ValueType<?> type) {
        return switch (type) {
            case ValueType.Text _ -> "a text";
            case ValueType.TextList _ -> "a list";
            case ValueType.Flag _ -> "true, false";
            case ValueType.Time _ -> "a time";
            case ValueType.Choice<?> choice -> String.join(", ", choice.names());
            case ValueType.Whole whole ->
                    whole.equals(ValueType.Whole.ANY) ? "a number" : whole.min() + " to " + whole.max();
            case ValueType.Limit<?> limit -> allowed(limit.limited()) + ", or unlimited";
            case ValueType.Count count -> "from " + count.min();
            case ValueType.Size size ->
                    size.max() == Long.MAX_VALUE ? "from " + size(size.min())
                            : size(size.min()) + " to " + size(size.max());
        };
    }

    private static String size(long bytes) {
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, ValueType.Size.UNITS.size() - 1);
        return (bytes >> 10 * unit) + ValueType.Size.UNITS.get(unit);
    }
}
