package io.synod.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** The commands of {@code docs/operations.md}, so that tests run what the page says and nothing else. */
final class Manual {

    private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

    private Manual() {}

    /** Returns the blocks of commands between a heading and the next. */
    static List<String> blocks(String heading) throws IOException {
        String page = Files.readString(Synod.root().resolve("docs/operations.md"));
        int from = page.indexOf("# " + heading + "\n");
        assertThat(from).as("the heading %s", heading).isPositive();
        return BLOCK.matcher(page.substring(from, page.indexOf("\n##", from))).results().map(block -> block.group(1))
                .toList();
    }
}
