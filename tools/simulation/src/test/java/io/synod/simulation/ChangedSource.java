package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Replaces a piece of a class's source, in this JVM and until it is closed. The JVM lets only the bodies of methods
 * change, so the replacement must neither add nor remove a lambda. Nested classes stay as they are.
 */
final class ChangedSource implements AutoCloseable {

    private final Class<?> changed;
    private final byte[] original;

    /**
     * @param present must occur once in the source; a space stands for any white space
     * @param scratch an empty directory
     */
    ChangedSource(Class<?> changed, Path source, String present, String replacement, Path scratch) throws IOException {
        this.changed = changed;
        this.original = RemovedCall.codeOf(changed);
        String pattern = Stream.of(present.split(" ")).map(Pattern::quote).collect(Collectors.joining("\\s+"));
        String[] around = Files.readString(source).split(pattern, -1);
        assertThat(around.length - 1).as("how often %s has '%s'", source, present).isOne();
        Path copy = Files.writeString(scratch.resolve(changed.getSimpleName() + ".java"),
                String.join(replacement, around));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, "-proc:none", "-d",
                scratch.toString(), copy.toString());
        assertThat(status).as("%s", errors.toString(StandardCharsets.UTF_8)).isZero();
        RemovedCall.define(changed,
                Files.readAllBytes(scratch.resolve(changed.getName().replace('.', '/') + ".class")));
    }

    @Override
    public void close() {
        RemovedCall.define(changed, original);
    }
}
