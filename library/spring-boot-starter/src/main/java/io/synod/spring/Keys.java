package io.synod.spring;

import java.util.Objects;

/** Turns Spring Integration's keys, which may be any object, into the text that the log compares. */
final class Keys {

    private Keys() {}

    /** @throws IllegalArgumentException if the text is the object's identity, which no other process would repeat */
    static String textOf(Object key, String what) {
        String text = key.toString();
        if (!(key instanceof String) && text.equals(Objects.toIdentityString(key))) {
            throw new IllegalArgumentException(what + " is a " + key.getClass().getTypeName() + ", whose toString()"
                    + " differs for each object with the same contents; use a string");
        }
        return text;
    }
}
