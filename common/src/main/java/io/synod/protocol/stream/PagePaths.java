package io.synod.protocol.stream;

/** The calls by which the library reads binary pages of the log. */
public final class PagePaths {

    /** The page has everything that was delivered anywhere before the request. */
    public static final String LINEARIZABLE = "/peer/values";
    /** The page has at least what the caller says that it has seen. Versions up to 0.4.0 lack this call. */
    public static final String LOCAL = "/peer/local-values";

    private PagePaths() {}
}
