package io.synod.node.access;

import io.synod.cluster.key.Grant;
import io.synod.cluster.key.HttpRole;
import java.security.Principal;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Who calls, as a token or a ticket says. Callers with the same name and rights are equal. Thread-safe.
 *
 * @param name the token's name
 * @param role the calls that the token allows
 * @param grant the names that the token may use in those calls
 * @param validity answers {@link #isValid}, quickly and on any thread
 */
public record Caller(String name, HttpRole role, Grant grant, BooleanSupplier validity) implements Principal {

    /** Makes a caller who may use all names, and whose token never ends. */
    public Caller(String name, HttpRole role) {
        this(name, role, Grant.ALL, () -> true);
    }

    /** Returns whether prefixes limit what the caller reads or writes. A limit on erasing alone does not count. */
    public boolean isLimited() {
        return !grant.coversAllNamesFor(HttpRole.SUBMITTER);
    }

    /** Returns false once the token is withdrawn, changed or expired. */
    public boolean isValid() {
        return validity.getAsBoolean();
    }

    /** Returns this caller with another answer to {@link #isValid}. */
    public Caller validWhile(BooleanSupplier condition) {
        return new Caller(name, role, grant, condition);
    }

    /** Returns whether both callers may do the same, whatever their names. */
    public boolean hasRightsOf(Caller other) {
        return equals(new Caller(name, other.role, other.grant, validity));
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Caller caller && name.equals(caller.name) && role == caller.role
                && grant.equals(caller.grant);
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, role, grant);
    }
}
