package io.synod.replica.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.node.api.Api;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Keeps the checked-in {@code openapi.json} equal to what the table of calls gives. */
class OpenApiTests {

    private static final Path FILE = Path.of("../server/spring/src/main/resources/console/openapi.json");
    private static final String REWRITE = "synod.openapi.rewrite";

    @Test
    void theDocumentIsGeneratedFromTheTable() throws IOException {
        String generated = OpenApiDocument.of(Api.TABLE);
        if (Boolean.getBoolean(REWRITE)) {
            Files.writeString(FILE, generated);
        }

        assertThat(FILE).as("run this test with -D%s=true, and review the result as a diff", REWRITE)
                .usingCharset(StandardCharsets.UTF_8).hasContent(generated);
    }
}
