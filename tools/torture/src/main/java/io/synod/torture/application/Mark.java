package io.synod.torture.application;

import io.synod.model.Place;

/** A place, together with the log that the place belongs to. */
public record Mark(String log, Place place) {

    @Override
    public String toString() {
        return log + "/" + place;
    }
}
