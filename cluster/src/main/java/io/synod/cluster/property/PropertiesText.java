package io.synod.cluster.property;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * Reads the text of {@code .properties} files as {@link Properties} does, except that blanks at the end of a line are
 * dropped.
 */
public final class PropertiesText {

    /** No property has one of these names. They begin a section of YAML, whose lines would otherwise be ignored. */
    public static final List<String> SECTIONS = List.of("paxos", "synod");
    /** Why a properties file that sets one of the {@link #SECTIONS} is refused. */
    public static final String IS_YAML = "it is YAML; its name must end in .yml or .yaml";

    /** Matches the blanks at the end of a line, except a blank that a backslash escapes. */
    private static final Pattern BLANKS_AT_END = Pattern.compile("(?<!\\\\)[ \\t\\f]+$", Pattern.MULTILINE);

    private PropertiesText() {}

    /** Returns the text without blanks at the ends of its lines. */
    public static String trimmed(String text) {
        return BLANKS_AT_END.matcher(text).replaceAll("");
    }

    /**
     * Reads all properties.
     *
     * @throws ConfigurationException naming a line that is malformed
     */
    public static List<Setting> parse(String text) {
        List<Setting> settings = new ArrayList<>();
        String[] lines = trimmed(text).split("\n", -1);
        for (int i = 0; i < lines.length; i++) {
            int number = i + 1;
            StringBuilder whole = new StringBuilder(lines[i].stripLeading());
            boolean comment = whole.isEmpty() || whole.charAt(0) == '#' || whole.charAt(0) == '!';
            while (!comment && continues(whole) && i + 1 < lines.length) {
                whole.append('\n').append(lines[++i]);
            }
            Properties one = new Properties();
            try {
                one.load(new StringReader(whole.toString()));
            } catch (IOException | IllegalArgumentException e) {
                throw ConfigurationException.unreadable("line " + number,
                        "a backslash and u begin the number of a character; write two backslashes for one");
            }
            if (SECTIONS.stream().anyMatch(one::containsKey)) {
                throw ConfigurationException.unreadable("line " + number, IS_YAML);
            }
            one.forEach((name, value) -> settings.add(new Setting(name.toString(), value.toString(), number)));
        }
        return settings;
    }

    /** Returns whether a line ends in an odd number of backslashes, and so continues on the next line. */
    private static boolean continues(CharSequence line) {
        int backslashes = 0;
        while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
            backslashes++;
        }
        return backslashes % 2 == 1;
    }
}
