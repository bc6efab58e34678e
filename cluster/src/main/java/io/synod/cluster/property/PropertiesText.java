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

    /** Matches the blanks at the end of a line, except a blank that a backslash escapes. */
    private static final Pattern BLANKS_AT_END = Pattern.compile("(?<!\\\\)[ \\t\\f]+$", Pattern.MULTILINE);

    /**
     * Matches {@code paxos:} or {@code synod:} without a value. Such a line shows that the file is YAML, because the
     * line would be meaningless in a properties file.
     */
    private static final Pattern YAML_START = Pattern.compile("^(paxos|synod):[ \\t]*(#.*)?$", Pattern.MULTILINE);

    private PropertiesText() {}

    /** Returns whether a text is YAML, whatever the name of its file says. */
    public static boolean isYaml(String text) {
        return YAML_START.matcher(text).find();
    }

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
