package io.synod.logging;

import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a {@link System.Logger}, so that a node brings no logging library into an application. In a line, each
 * <code>{}</code> stands for the next argument; an exception that is left over is logged with its stack trace. The
 * JDK's own formats would group the digits of instances, and drop apostrophes.
 *
 * <p>It is a {@code System.Logger} itself, since the JDK then names its caller as the source of a line. Thread-safe.
 */
public final class Logger implements System.Logger {

    private final String name;
    private final Level least;
    /** Is asked for with the first line, since that starts the JDK's logging, which takes long. */
    private volatile System.@Nullable Logger target;

    private Logger(String name, Level least) {
        this.name = name;
        this.least = least;
    }

    public static Logger of(Class<?> source) {
        return named(source.getName());
    }

    public static Logger named(String name) {
        return new Logger(name, Level.ALL);
    }

    /** Returns a logger of the same name that writes only warnings and errors. */
    public Logger quiet() {
        return new Logger(name, Level.WARNING);
    }

    private System.Logger target() {
        System.Logger found = target;
        if (found == null) {
            found = System.getLogger(name);
            target = found;
        }
        return found;
    }

    public void debug(String line, @Nullable Object... arguments) {
        write(Level.DEBUG, line, arguments);
    }

    public void info(String line, @Nullable Object... arguments) {
        write(Level.INFO, line, arguments);
    }

    public void warn(String line, @Nullable Object... arguments) {
        write(Level.WARNING, line, arguments);
    }

    public void error(String line, @Nullable Object... arguments) {
        write(Level.ERROR, line, arguments);
    }

    private void write(Level level, String line, @Nullable Object[] arguments) {
        if (!isLoggable(level)) {
            return;
        }
        StringBuilder text = new StringBuilder();
        int from = 0;
        int used = 0;
        for (int at = line.indexOf("{}"); at >= 0 && used < arguments.length; at = line.indexOf("{}", from)) {
            text.append(line, from, at).append(arguments[used++]);
            from = at + 2;
        }
        text.append(line, from, line.length());
        log(level, null, text.toString(),
                used < arguments.length && arguments[arguments.length - 1] instanceof Throwable cause ? cause : null);
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public boolean isLoggable(Level level) {
        return level.getSeverity() >= least.getSeverity() && target().isLoggable(level);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
        target().log(level, bundle, message, thrown);
    }

    @Override
    public void log(Level level, @Nullable ResourceBundle bundle, String format, Object... parameters) {
        target().log(level, bundle, format, parameters);
    }
}
