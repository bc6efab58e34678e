package io.synod.boot.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.spi.ConfigurationEvent;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;

/**
 * Puts a {@link NonBlockingAppender} before every appender that Spring Boot or an operator's {@code logging.config} has
 * set up. A {@code logback-spring.xml} could not do that: it would replace Spring Boot's choice of formats and files,
 * and an operator's file would replace it in turn.
 *
 * <p>The lines of all threads take the queue, because any thread may hold a lock or a commit for which the loop waits.
 */
public final class ServiceLogging implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

    private final LoggerContext loggers;

    private ServiceLogging(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Prepares the process, once, and returns the listener that each of its Spring applications needs. */
    public static ServiceLogging install() {
        StandardError.start();
        Thread.setDefaultUncaughtExceptionHandler(StandardError::printUncaught);
        LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();
        ServiceLogging logging = new ServiceLogging(loggers);
        // With scan="true", Logback makes new appenders whenever the operator's file changes.
        loggers.addConfigurationEventListener(event -> {
            if (event.getEventType() == ConfigurationEvent.EventType.CONFIGURATION_ENDED_SUCCESSFULLY) {
                logging.queueAllOutputs();
            }
        });
        // The last lines must leave the queues even if logging.register-shutdown-hook is false.
        SpringApplication.getShutdownHandlers().add(loggers::stop);
        return logging;
    }

    /** This listener has no order, so it runs after the listener in which Spring Boot configures Logback. */
    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        queueAllOutputs();
    }

    private synchronized void queueAllOutputs() {
        // Loggers that share an appender also share its queue, so that their lines stay in order.
        IdentityHashMap<Appender<ILoggingEvent>, NonBlockingAppender> queues = new IdentityHashMap<>();
        for (Logger logger : loggers.getLoggerList()) {
            List<Appender<ILoggingEvent>> outputs = new ArrayList<>();
            logger.iteratorForAppenders().forEachRemaining(outputs::add);
            outputs.removeIf(NonBlockingAppender.class::isInstance);
            for (Appender<ILoggingEvent> output : outputs) {
                logger.addAppender(queues.computeIfAbsent(output,
                        _ -> NonBlockingAppender.before(output, loggers, LineCounts.OF_PROCESS)));
                logger.detachAppender(output);
            }
        }
    }
}
