package bookings;

import java.util.regex.Pattern;

/** The names of this service's streams. */
final class Streams {

    static final String ALL_SEATS = "seat/*";

    /** A slash would make two names collide, and an asterisk would read the streams of others. */
    private static final Pattern PART = Pattern.compile("[\\w.@-]{1,64}");

    private Streams() {}

    static String seat(String show, int seat) {
        return "seat/" + show(show) + "/" + seat;
    }

    static String guest(String guest) {
        return "guest/" + checked("guest", guest);
    }

    static String show(String show) {
        return checked("show", show);
    }

    private static String checked(String what, String part) {
        if (!PART.matcher(part).matches()) {
            throw new IllegalArgumentException("the name of a " + what + " has 1 to 64 letters, digits and _.@-");
        }
        return part;
    }
}
