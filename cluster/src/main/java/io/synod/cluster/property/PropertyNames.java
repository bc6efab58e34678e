package io.synod.cluster.property;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The names of all properties under {@code paxos}. Services, commands and applications may share one file, so each of
 * these programs must know all names. Names are compared as in Spring, which ignores case, dashes and underscores.
 */
public final class PropertyNames {

    /** The property names, keyed by their {@link #uniform} form. */
    private static final Map<String, String> KNOWN = new TreeMap<>();

    static {
        for (Property<?> property : PaxosProperties.all()) {
            KNOWN.put(uniform(property.name()), property.name());
        }
    }

    private PropertyNames() {}

    /** Returns the names of all properties. */
    public static List<String> all() {
        return List.copyOf(KNOWN.values());
    }

    /** Returns whether a property with this name exists. A list index at the end of the name is ignored. */
    public static boolean isKnown(String name) {
        return KNOWN.containsKey(uniform(withoutIndex(name)));
    }

    /** Returns whether an environment variable, such as {@code PAXOS_CLUSTER_ACCEPTORS_0}, stands for a property. */
    public static boolean isKnownVariable(String variable) {
        return byLetters().containsKey(letters(variable.replaceFirst("_\\d+_?$", "")));
    }

    /**
     * Returns the exception for an unknown property name. It suggests a similar name if there is one.
     *
     * @param where the place at which the name was found, such as a line of a file
     */
    public static ConfigurationException unknown(String name, String where) {
        Map<String, String> known = byLetters();
        String near = NearestName.among(known.keySet(), letters(withoutIndex(name)));
        return ConfigurationException.unknown(name, where, near == null
                ? "docs/reference/configuration.md lists what there is"
                : "did you mean " + known.get(near) + "?");
    }

    /**
     * Returns the property names, each keyed by its letters and digits alone. The keys have no punctuation, because the
     * name of an environment variable does not distinguish dots from dashes.
     */
    private static Map<String, String> byLetters() {
        Map<String, String> names = new TreeMap<>();
        KNOWN.values().forEach(name -> names.put(letters(name), name));
        return names;
    }

    /**
     * Normalizes a property name, so that all its spellings give the same result. The result keeps only the letters (in
     * lower case), the digits, the dots and the list indexes.
     */
    public static String uniform(String name) {
        return keep(name, ".[]");
    }

    static String withoutIndex(String name) {
        return name.contains("]") ? name.replaceFirst("\\[\\d*]$", "") : name;
    }

    /** Returns only the letters and digits of a name, in lower case. */
    public static String letters(String name) {
        return keep(name, "");
    }

    /**
     * Keeps only ASCII letters, digits and the characters in {@code signs}, in lower case. It uses no regular
     * expression, because it is called hundreds of times during startup.
     */
    private static String keep(String name, String signs) {
        char[] kept = name.toCharArray();
        int length = 0;
        for (char next : kept) {
            if (next >= 'A' && next <= 'Z') {
                kept[length++] = Character.toLowerCase(next);
            } else if (next >= 'a' && next <= 'z' || next >= '0' && next <= '9' || signs.indexOf(next) >= 0) {
                kept[length++] = next;
            }
        }
        return new String(kept, 0, length);
    }
}
