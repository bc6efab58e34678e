package io.synod.cli;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Commands that a tool adds to the command line from a jar of its own, so that code which harms clusters stays out of
 * this jar. The tool names its implementation in {@code META-INF/services}.
 */
public interface ToolCommands {

    /**
     * Returns the classes of the commands, in the order of the manual. Each class is a command as {@link SynodCommand}
     * describes it, and the help lists it only if that class names it under a task.
     */
    List<Class<?>> commands();

    /**
     * Returns the commands of the tools on the class path, and of {@code synod-torture.jar} if that jar lies beside
     * this one.
     */
    static List<Class<?>> installed() {
        try {
            URI own = URI.create(ToolCommands.class.getProtectionDomain().getCodeSource().getLocation().toString());
            URL[] jars = {own.resolve("synod-torture.jar").toURL()};
            // The loader stays open, because the commands load their classes until the process ends.
            ClassLoader loader = new URLClassLoader(jars, ToolCommands.class.getClassLoader());
            return ServiceLoader.load(ToolCommands.class, loader).stream()
                    .flatMap(tool -> tool.get().commands().stream()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
