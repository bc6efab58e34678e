package io.synod.response;

import org.jspecify.annotations.Nullable;

/** A member. */
@JsonDoc(name = "Member")
public record MemberInfo(
        @JsonDoc("Such as acceptor-3") String node,
        @JsonDoc("For its datagrams; null if each node uses its configured list") @Nullable String address,
        @JsonDoc("The id of an acceptor's store") @Nullable String storageId) {}
