package io.synod.cluster;

/**
 * A property as it is written in a file.
 *
 * @param name its name as it is spelled there, with an index for an element of a list
 * @param value its value, without blanks at the end
 * @param line the line on which it begins, from 1
 */
record Setting(String name, String value, int line) {

    /** Returns whether the value has a <code>${...}</code> placeholder, which only a service can fill in. */
    boolean hasPlaceholder() {
        return value.contains("${");
    }
}
