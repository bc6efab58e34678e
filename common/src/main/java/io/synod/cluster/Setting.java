package io.synod.cluster;

/**
 * A property as a file has it.
 *
 * @param name its name as it is spelled there, with an index for an element of a list
 * @param value its value, without blanks at the end
 * @param line where it begins, from 1
 */
record Setting(String name, String value, int line) {

    /** Whether the value has a part that only a service can fill in. */
    boolean hasPlaceholder() {
        return value.contains("${");
    }
}
