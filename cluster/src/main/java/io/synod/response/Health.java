package io.synod.response;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The health of a node. Only Spring Boot gives components and groups. */
@JsonDoc(name = "Health")
@OmitsNull
public record Health(@JsonDoc("Such as UP or DOWN") String status,
        @JsonDoc("The status of each, with its details") @Nullable Map<String, Object> components,
        @Nullable List<String> groups) {}
