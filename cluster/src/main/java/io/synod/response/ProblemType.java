package io.synod.response;

import java.net.URI;
import java.util.Locale;

/**
 * The types of problems (RFC 9457) that services answer with. A type is {@code urn:synod:problem:} followed by its
 * name, such as {@code no-quorum}. Each type has one fixed title; the particulars of an occurrence go in the detail.
 */
public enum ProblemType {

    // These types say no more than their HTTP status does.
    BAD_REQUEST("Bad Request"),
    NOT_FOUND("Not Found"),
    METHOD_NOT_ALLOWED("Method Not Allowed"),
    NOT_ACCEPTABLE("Not Acceptable"),
    PRECONDITION_FAILED("Precondition Failed"),
    UNSUPPORTED_MEDIA_TYPE("Unsupported Media Type"),
    HTTP_500("Internal Server Error"),

    // These types concern the caller and its origin.
    NO_TOKEN("A token is needed"),
    WRONG_TOKEN("The token is not known"),
    WRONG_TICKET("The ticket is not known"),
    TOO_MANY_TRIES("Too many wrong tokens"),
    ROLE_TOO_SMALL("The role does not suffice"),
    FOREIGN_ORIGIN("Pages of this origin are not allowed"),
    FOREIGN_HOST("The service is not called so"),

    // These types concern a submitted value.
    BAD_IDEMPOTENCY_KEY("The Idempotency-Key is not allowed"),
    KEY_OF_ANOTHER_VALUE("The key stands for another value"),
    TOO_LARGE("The value is too large"),
    CONFLICT("A condition does not hold"),
    NOT_UPGRADED("The cluster is not upgraded yet"),
    TOO_MANY_CONSUMERS("The log has too many consumers"),
    NOT_SUBMITTED("Certainly not submitted"),
    UNKNOWN("The outcome is unknown"),

    // These types concern the ownership of a consumer.
    OWNED("The consumer has another owner"),
    FENCED("The epoch has ended"),

    // These types concern the delivered log.
    OTHER_LOG("Another log"),
    GONE("Not retained any more"),
    DAMAGED("Damaged here"),
    STOPPED("No more is delivered here"),
    DOUBTED("The log may be wrong here"),
    NO_SNAPSHOT("No such snapshot"),

    // These types concern checkpoints.
    NO_CHECKPOINT("No such checkpoint"),
    NO_STORE("Nothing is kept on disk"),
    NOT_DELIVERED("Not delivered yet"),
    OUTDATED("Older than all that are kept"),
    NO_ROOM("The disk has no room"),

    // These types concern an operator's requests.
    MAY_NOT_TRIM("This learner may not trim"),
    TRIM_BLOCKED("Learners do not hold it yet"),
    NO_QUORUM("Too few acceptors answered"),
    CANNOT_REJOIN("The acceptor cannot rejoin"),
    MEMBERS_STAY("The members cannot change so now"),
    NOT_HANDED_OVER("The leader has not handed over"),

    // Any call may end with these types.
    OVERLOADED("Overloaded"),
    UNAVAILABLE("Not available");

    /** The URI of every type begins with this prefix. */
    public static final String PREFIX = "urn:synod:problem:";

    private final URI uri;
    private final String title;

    ProblemType(String title) {
        this.uri = URI.create(PREFIX + name().toLowerCase(Locale.ROOT).replace('_', '-'));
        this.title = title;
    }

    public URI uri() {
        return uri;
    }

    public String title() {
        return title;
    }
}
