package io.synod.boot.endpoint;

import io.synod.node.api.OperatorApi;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Takes or drops a copy of a learner's data, and gives its files. Thread-safe. */
@Endpoint(id = "backup")
public record BackupEndpoint(LocalCalls calls) {

    @WriteOperation
    public WebEndpointResponse<Object> begin(@Nullable String copy, @Nullable Boolean drop) {
        return calls.call(OperatorApi.BACKUP, copy, drop);
    }

    @ReadOperation
    public WebEndpointResponse<Object> file(@Nullable String copy,
            @Selector(match = Selector.Match.ALL_REMAINING) String... path) {
        return calls.get(OperatorApi.BACKUP.path() + "/" + String.join("/", path),
                copy == null ? "" : "copy=" + URLEncoder.encode(copy, StandardCharsets.UTF_8));
    }
}
