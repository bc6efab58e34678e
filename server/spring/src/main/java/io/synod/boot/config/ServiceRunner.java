package io.synod.boot.config;

import io.synod.boot.logging.ServiceLogging;
import io.synod.boot.logging.StandardError;
import io.synod.cluster.property.ConfigurationException;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataNotFoundException;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs the application of a service. What keeps it from starting is told in one line by {@link StartFailureReporter}.
 */
public final class ServiceRunner {

    /** {@code EX_CONFIG} of sysexits. */
    static final int WRONG_CONFIGURATION = 78;

    private static final int FAILED = 1;
    private static final int WRONG_COMMAND_LINE = 2;

    private ServiceRunner() {}

    /**
     * Starts the application; with a wrong configuration this process ends with exit status 78, and with 2 where it is
     * taken for the command line.
     */
    public static void run(Class<?> application, String... arguments) {
        if (isCommand(arguments)) {
            StandardError.println(
                    "synod: this jar is a service, which takes only --PROPERTY=VALUE; for the command run: ./synod "
                            + String.join(" ", arguments));
            System.exit(WRONG_COMMAND_LINE);
        }
        DnsCache.lowerDefaults();
        start(application, ServiceLogging.install(), arguments);
    }

    private static void start(Class<?> application, ServiceLogging logging, String... arguments) {
        SpringApplication spring = new SpringApplication(application);
        spring.setMainApplicationClass(application);
        spring.addListeners(logging);
        spring.addInitializers(context -> context.getBeanFactory().registerSingleton("restart",
                restartOf(context, application, logging, arguments)));
        try {
            spring.run(arguments);
        } catch (RuntimeException failure) {
            if (isOfConfiguration(failure)) {
                System.exit(WRONG_CONFIGURATION);
            }
            throw failure;
        }
    }

    private static Restart restartOf(ConfigurableApplicationContext context, Class<?> application,
            ServiceLogging logging, String... arguments) {
        AtomicBoolean begun = new AtomicBoolean();
        return between -> {
            if (begun.compareAndSet(false, true)) {
                // This thread alone keeps the process alive meanwhile. The caller's class loader ends with the web
                // server.
                Thread thread = Thread.ofPlatform().name("restart").daemon(false).inheritInheritableThreadLocals(false)
                        .unstarted(() -> restart(context, between, application, logging, arguments));
                thread.setContextClassLoader(application.getClassLoader());
                thread.start();
            }
        };
    }

    private static void restart(ConfigurableApplicationContext context, Restart.Work between, Class<?> application,
            ServiceLogging logging, String... arguments) {
        context.close();
        try {
            between.run();
        } catch (IOException | RuntimeException e) {
            StandardError.println("The restart could not be prepared: " + e);
        }
        try {
            start(application, logging, arguments);
        } catch (RuntimeException _) {
            // Spring has reported the failure.
            System.exit(FAILED);
        }
    }

    /** Whether somebody means a command such as {@code submit}. */
    private static boolean isCommand(String... arguments) {
        return arguments.length > 0 && arguments[0].matches("[a-z]+");
    }

    private static boolean isOfConfiguration(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConfigurationException || cause instanceof BindException
                    || cause instanceof ConfigDataNotFoundException) {
                return true;
            }
        }
        return false;
    }
}
