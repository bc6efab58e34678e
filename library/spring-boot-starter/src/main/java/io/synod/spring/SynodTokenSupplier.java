package io.synod.spring;

/**
 * A bean of this type supplies the tokens of a connection by URL, such as the JWTs of an OpenID provider. The type is
 * no {@code Supplier}, because Spring Cloud Function may publish what a bean of that type returns.
 */
@FunctionalInterface
public interface SynodTokenSupplier {

    /**
     * Returns a token without the word {@code Bearer}. A thread of the library calls this method when it needs the
     * next token, and the method may block. After an exception it is called again later. The exception is logged and
     * reported, so its message must have no secret.
     */
    String token();
}
