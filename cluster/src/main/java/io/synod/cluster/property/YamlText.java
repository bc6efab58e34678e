package io.synod.cluster.property;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Turns YAML into the properties that a service would bind from the same text. SnakeYAML reads the text, as it does for
 * Spring Boot, and this class names the values as Spring Boot does.
 */
public final class YamlText {

    /** A few aliases of aliases can stand for more values than fit into memory. */
    private static final int VALUES_MAX = 100_000;

    private static final Pattern FROM_INDEX = Pattern.compile("\\[\\d+].*");

    /** A name or a value, with its line. Scalars are equal by their values, so that SnakeYAML can compare names. */
    private static final class Scalar {

        private final @Nullable Object value;
        private final int line;

        Scalar(@Nullable Object value, int line) {
            this.value = value;
            this.line = line;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Scalar scalar && Objects.equals(value, scalar.value);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(value);
        }

        @Override
        public String toString() {
            return Objects.toString(value, "");
        }
    }

    private final List<Setting> document = new ArrayList<>();
    private int values;

    private YamlText() {}

    /**
     * Reads all properties. Of several documents, a later one overrides an earlier one.
     *
     * @throws ConfigurationException naming a line that is malformed
     */
    public static List<Setting> parse(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        StreamReader reader = new StreamReader(text);
        YamlText yaml = new YamlText();
        List<List<Setting>> documents = new ArrayList<>();
        try {
            Composer composer = new Composer(new ParserImpl(reader, options), new DatesAsText(), options);
            while (composer.checkNode()) {
                documents.add(yaml.readDocument(composer.getNode(), options));
            }
        } catch (MarkedYAMLException e) {
            throw refused(e);
        } catch (ReaderException e) {
            int index = text.indexOf(e.getCodePoint());
            throw refused((int) text.substring(0, index + 1).lines().count(), "special characters are not allowed");
        } catch (YAMLException e) {
            throw refused(reader.getLine() + 1, String.valueOf(e.getMessage()));
        }
        documents.removeIf(List::isEmpty);
        return documents.size() == 1 ? documents.getFirst() : merge(documents);
    }

    private List<Setting> readDocument(Node root, LoaderOptions options) {
        Object content = new ScalarsWithLines(options).construct(root);
        int line = lineOf(root.getStartMark());
        document.clear();
        if (content instanceof Map) {
            flatten("", content, line);
        } else if (!(content instanceof Scalar scalar && scalar.toString().isEmpty())) {
            throw refused(line, "must be 'name: value'");
        }
        return List.copyOf(document);
    }

    private void flatten(String name, Object content, int line) {
        if (++values > VALUES_MAX) {
            throw refused(line, "with its aliases written out, the file has more than " + VALUES_MAX + " values");
        }
        switch (content) {
            case Map<?, ?> map -> map.forEach((key, value) -> flatten(join(name, key), value, lineOf(key, line)));
            case Collection<?> list when !list.isEmpty() -> {
                int index = 0;
                for (Object element : list) {
                    flatten(name + "[" + index++ + "]", element, lineOf(element, line));
                }
            }
            default -> document.add(new Setting(name, content instanceof Collection ? "" : content.toString(), line));
        }
    }

    /** A key that is no text, such as a number, counts as an index. */
    private static String join(String name, Object key) {
        String part = key instanceof Scalar scalar && scalar.value instanceof String text ? text : "[" + key + "]";
        return name.isEmpty() || part.startsWith("[") ? name + part : name + "." + part;
    }

    /** A later document replaces a list as a whole, and not element by element. */
    private static List<Setting> merge(List<List<Setting>> documents) {
        List<Setting> merged = new ArrayList<>();
        for (List<Setting> later : documents) {
            Set<String> replaced = later.stream().map(YamlText::propertyOf).collect(Collectors.toSet());
            merged.removeIf(earlier -> replaced.contains(propertyOf(earlier)));
            boolean isConditional = replaced.stream().anyMatch(name -> name.startsWith("spring.config.activate."));
            later.forEach(one -> merged.add(new Setting(one.name(), one.value(), one.line(), isConditional)));
        }
        return merged;
    }

    private static String propertyOf(Setting setting) {
        return FROM_INDEX.matcher(PropertyNames.uniform(setting.name())).replaceFirst("");
    }

    private static int lineOf(Object content, int otherwise) {
        return content instanceof Scalar scalar ? scalar.line : otherwise;
    }

    private static int lineOf(Mark mark) {
        return mark.getLine() + 1;
    }

    /** The exception's own message is not used, because it quotes the line, which may hold a secret. */
    private static ConfigurationException refused(MarkedYAMLException e) {
        int line = lineOf(e.getProblemMark());
        Mark start = e.getContextMark();
        // A quote or a bracket that is left open is noticed only much later.
        boolean beganEarlier = e.getContext() != null && start != null && lineOf(start) != line;
        return refused(line,
                e.getProblem() + (beganEarlier ? ", " + e.getContext() + " from line " + lineOf(start) : ""));
    }

    private static ConfigurationException refused(int line, String why) {
        return ConfigurationException.unreadable("line " + line, why.replace('\n', ' '));
    }

    /** Spring Boot leaves a date as it is written. */
    private static final class DatesAsText extends Resolver {

        @Override
        public Tag resolve(NodeId kind, String value, boolean implicit) {
            Tag tag = super.resolve(kind, value, implicit);
            return tag.equals(Tag.TIMESTAMP) ? Tag.STR : tag;
        }
    }

    /** Makes maps, collections and {@link Scalar}s, and never an object of a class that the text names. */
    private static final class ScalarsWithLines extends SafeConstructor {

        ScalarsWithLines(LoaderOptions options) {
            super(options);
            setAllowDuplicateKeys(options.isAllowDuplicateKeys());
        }

        Object construct(Node root) {
            return constructDocument(root);
        }

        @Override
        protected Object constructObject(Node node) {
            int line = lineOf(node.getStartMark());
            if (node.isTwoStepsConstruction()) {
                throw refused(line, "an alias stands inside the value that it refers to");
            }
            try {
                Object value = super.constructObject(node);
                return node instanceof ScalarNode ? new Scalar(value, line) : value;
            } catch (IllegalArgumentException | ClassCastException e) {
                throw refused(line, "the value is not of the type " + node.getTag() + "; put quotes around a text");
            }
        }
    }
}
