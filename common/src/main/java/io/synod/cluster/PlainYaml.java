package io.synod.cluster;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the simple subset of YAML that configuration files use: nested maps and lists, scalars, quotes and comments.
 * Anything else is refused with its line number. The result has the same property names and values that Spring would
 * read from the text.
 */
final class PlainYaml {

    private static final Pattern BOOLEAN = Pattern.compile("(?i)(yes|no|true|false|on|off)");
    private static final Pattern TRUE = Pattern.compile("(?i)(yes|true|on)");
    private static final Pattern NULL = Pattern.compile("~|null|Null|NULL");
    private static final Pattern WHOLE_NUMBER = Pattern.compile("-?(0|[1-9][0-9]{0,17})");
    /**
     * Matches the texts that YAML 1.1 reads as numbers. A YAML parser may change the spelling of such a text, for
     * example from {@code 0x10} to {@code 16}.
     */
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(0b[01_]+|0x[0-9a-fA-F_]+|[0-9][0-9_]*(:[0-5]?[0-9])+(\\.[0-9_]*)?"
                    + "|[0-9][0-9_]*|[0-9][0-9_]*\\.[0-9_]*([eE][-+]?[0-9]+)?|[0-9][0-9_]*[eE][-+]?[0-9]+"
                    + "|\\.[0-9][0-9_]*([eE][-+]?[0-9]+)?|\\.(inf|Inf|INF|nan|NaN|NAN))");
    private static final String PLAIN = "write plain maps, lists and values, one a line";

    private record Line(int number, int indent, String text) {

        boolean isItem() {
            return text.equals("-") || text.startsWith("- ");
        }
    }

    private final List<Line> lines = new ArrayList<>();
    private final List<Setting> settings = new ArrayList<>();
    private int at;

    private PlainYaml(String text) {
        String[] all = text.split("\n", -1);
        for (int i = 0; i < all.length; i++) {
            String line = all[i].stripTrailing();
            String content = line.stripLeading();
            if (content.isEmpty() || content.startsWith("#") || line.equals("---") && lines.isEmpty()) {
                continue;
            }
            int indent = line.length() - content.length();
            if (!line.startsWith(" ".repeat(indent))) {
                throw refused(i + 1, "it is indented with something other than spaces, such as a tab");
            }
            if (line.startsWith("---") || line.equals("...")) {
                throw refused(i + 1, "only one document is read");
            }
            lines.add(new Line(i + 1, indent, content));
        }
    }

    /**
     * Reads all properties.
     *
     * @throws ConfigurationException naming a line that is outside the supported subset
     */
    static List<Setting> parse(String text) {
        PlainYaml yaml = new PlainYaml(text);
        Line first = yaml.next();
        if (first != null) {
            yaml.block(first.indent, "");
            Line left = yaml.next();
            if (left != null) {
                throw refused(left.number, "it is indented less than what it belongs to");
            }
        }
        return yaml.settings;
    }

    private static ConfigurationException refused(int line, String why) {
        return ConfigurationException.unreadable("line " + line, why);
    }

    private @Nullable Line next() {
        return at < lines.size() ? lines.get(at) : null;
    }

    /** Reads a map or a list whose lines have the same indentation. */
    private void block(int indent, String name) {
        Set<String> keys = new HashSet<>();
        int items = 0;
        Line first = lines.get(at);
        for (Line line = first; line != null && line.indent == indent; line = next()) {
            if (line.isItem() != first.isItem()) {
                // A list may have the same indentation as the key that it belongs to.
                break;
            }
            at++;
            if (line.isItem()) {
                item(line, name + "[" + items++ + "]");
            } else {
                entry(line, name, keys);
            }
        }
        Line after = next();
        if (after != null && after.indent > indent) {
            throw refused(after.number,
                    "it is indented more than the line before, whose value cannot continue here; " + PLAIN);
        }
    }

    private void item(Line line, String name) {
        String text = line.text.substring(1).stripLeading();
        if (!isQuoted(text) && !text.startsWith("[") && colon(text) >= 0 || text.startsWith("- ")) {
            // The item is a map or a list that begins on the same line, after the dash.
            lines.set(--at, new Line(line.number, line.indent + line.text.length() - text.length(), text));
            block(lines.get(at).indent, name);
        } else {
            valueOrBlock(line, text, name, false);
        }
    }

    private void entry(Line line, String name, Set<String> keys) {
        int colon = colon(line.text);
        if (colon < 0) {
            throw refused(line.number, "must be 'name: value'");
        }
        String key = scalar(line, line.text.substring(0, colon).strip(), false);
        if (!keys.add(key)) {
            throw refused(line.number, "the name stands there twice");
        }
        String path = name.isEmpty() || key.startsWith("[") ? name + key : name + "." + key;
        valueOrBlock(line, line.text.substring(colon + 1).stripLeading(), path, true);
    }

    private void valueOrBlock(Line line, String text, String name, boolean ofMap) {
        Line next = next();
        if (!text.isEmpty() && !text.startsWith("#")) {
            value(line, text, name);
        } else if (next != null
                && (next.indent > line.indent || ofMap && next.indent == line.indent && next.isItem())) {
            block(next.indent, name);
        } else {
            add(line, name, "");
        }
    }

    private void value(Line line, String text, String name) {
        String value = withoutComment(text);
        if (value.equals("{}")) {
            return;
        }
        if (!value.startsWith("[")) {
            add(line, name, scalar(line, value, true));
            return;
        }
        if (!value.endsWith("]")) {
            throw refused(line.number, "a list in brackets must end on the line where it begins");
        }
        List<String> elements = elements(value.substring(1, value.length() - 1));
        for (int i = 0; i < elements.size(); i++) {
            add(line, name + "[" + i + "]", scalar(line, elements.get(i), true));
        }
        if (elements.isEmpty()) {
            add(line, name, "");
        }
    }

    private void add(Line line, String name, String value) {
        settings.add(new Setting(name, value, line.number));
    }

    /** Splits the contents of a bracketed list at its commas. */
    private static List<String> elements(String text) {
        List<String> elements = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == ',') {
                elements.add(text.substring(start, i).strip());
                start = i + 1;
            } else if (isQuoted(text.substring(i)) && text.substring(start, i).isBlank()) {
                i = endOfQuotes(text, i);
            }
        }
        if (elements.getLast().isEmpty()) {
            elements.removeLast();
        }
        return elements;
    }

    /** Returns the index of the colon that ends a name, or a negative number if there is none. */
    private static int colon(String text) {
        int from = isQuoted(text) ? endOfQuotes(text, 0) : 0;
        String name = withoutComment(text);
        for (int i = from; i < name.length(); i++) {
            if (name.charAt(i) == ':' && (i + 1 == name.length() || Character.isWhitespace(name.charAt(i + 1)))) {
                return i;
            }
        }
        return -1;
    }

    private static String withoutComment(String text) {
        for (int i = isQuoted(text) ? endOfQuotes(text, 0) : 0; i < text.length(); i++) {
            if (text.charAt(i) == '#' && i > 0 && Character.isWhitespace(text.charAt(i - 1))) {
                return text.substring(0, i).stripTrailing();
            }
        }
        return text;
    }

    private static boolean isQuoted(String text) {
        return text.startsWith("\"") || text.startsWith("'");
    }

    /**
     * Returns the index of the closing quote that matches the opening quote at {@code from}. Returns the length of the
     * text if there is no closing quote.
     */
    private static int endOfQuotes(String text, int from) {
        char quote = text.charAt(from);
        for (int i = from + 1; i < text.length(); i++) {
            if (text.charAt(i) == '\\' && quote == '"' || text.startsWith("''", i) && quote == '\'') {
                i++;
            } else if (text.charAt(i) == quote) {
                return i;
            }
        }
        return text.length();
    }

    /**
     * Reads a scalar.
     *
     * @param value whether the scalar is a value and not a name; only values are interpreted as numbers, booleans or
     *     null
     */
    private static String scalar(Line line, String text, boolean value) {
        if (isQuoted(text)) {
            if (endOfQuotes(text, 0) != text.length() - 1 || text.length() == 1) {
                throw refused(line.number, "the closing quote must end the value, on the same line");
            }
            String inside = text.substring(1, text.length() - 1);
            return text.startsWith("'") ? inside.replace("''", "'") : unescaped(line, inside);
        }
        if (text.isEmpty() || "[]{}|>&*!%@`,?".indexOf(text.charAt(0)) >= 0 || text.startsWith("- ")
                || colon(text) >= 0) {
            throw refused(line.number, PLAIN + ", or put quotes around it");
        }
        return value ? resolved(line, text) : text;
    }

    private static String resolved(Line line, String text) {
        if (NULL.matcher(text).matches()) {
            return "";
        }
        if (BOOLEAN.matcher(text).matches() && !isMixedCase(text)) {
            return String.valueOf(TRUE.matcher(text).matches());
        }
        if (NUMBER.matcher(text).matches() && !WHOLE_NUMBER.matcher(text).matches() && !isPlainFraction(text)) {
            throw refused(line.number, "YAML takes it for a number and spells it in another way; put quotes around it");
        }
        return text;
    }

    /**
     * Returns whether a word is in mixed case. YAML reads {@code yes}, {@code Yes} and {@code YES} as booleans, but
     * {@code yEs} as text.
     */
    private static boolean isMixedCase(String text) {
        String rest = text.substring(1);
        return !rest.equals(rest.toLowerCase(Locale.ROOT)) && !text.equals(text.toUpperCase(Locale.ROOT));
    }

    private static boolean isPlainFraction(String text) {
        return text.matches("-?[0-9]+\\.[0-9]+") && Double.toString(Double.parseDouble(text)).equals(text);
    }

    private static String unescaped(Line line, String inside) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < inside.length(); i++) {
            char c = inside.charAt(i);
            if (c != '\\') {
                text.append(c);
                continue;
            }
            int known = i + 1 < inside.length() ? "\\\"/ nt".indexOf(inside.charAt(++i)) : -1;
            if (known < 0) {
                throw refused(line.number,
                        "a backslash in double quotes has a meaning; write two for one, or use single quotes");
            }
            text.append("\\\"/ \n\t".charAt(known));
        }
        return text.toString();
    }
}
