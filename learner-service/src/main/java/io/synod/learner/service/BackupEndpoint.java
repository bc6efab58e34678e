package io.synod.learner.service;

import io.synod.http.Problems;
import io.synod.node.learner.Backups;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * {@code /actuator/backup} ({@link Backups}). {@code POST} with {@code {"copy": NAME}} takes a copy and lists its files,
 * {@code GET /actuator/backup/PATH?copy=NAME} gives one file, and {@code POST} with {@code "drop": true} drops the copy.
 */
@Endpoint(id = "backup")
public final class BackupEndpoint {

    private final Backups backups;

    BackupEndpoint(Backups backups) {
        this.backups = backups;
    }

    @WriteOperation
    public WebEndpointResponse<Object> begin(@Nullable String copy, @Nullable Boolean drop) {
        String name = Objects.requireNonNullElse(copy, "");
        return Problems.answer(() -> {
            if (Boolean.TRUE.equals(drop)) {
                backups.release(name);
                return null;
            }
            return backups.take(name);
        });
    }

    @ReadOperation(produces = MediaType.APPLICATION_OCTET_STREAM_VALUE)
    public WebEndpointResponse<Resource> file(@Nullable String copy,
            @Selector(match = Selector.Match.ALL_REMAINING) String... path) {
        Path file = backups.file(Objects.requireNonNullElse(copy, ""), String.join("/", path));
        return file == null ? new WebEndpointResponse<>(HttpStatus.NOT_FOUND.value())
                : new WebEndpointResponse<>(new FileSystemResource(file));
    }
}
