package io.synod.spring.listener;

import io.synod.Codec;
import io.synod.Position;
import io.synod.StreamEntry;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Has a method of a singleton bean handle the values of the log, in their order. Of all processes with this consumer,
 * one calls the method, on one thread, and the others stand by. With a transaction manager, each value takes effect in
 * the database exactly once. Without one, a value may come again after a failure. A listener with a database needs a
 * {@link SynodErasure} method, and an append in its transaction needs an idempotency key.
 *
 * <p>The method returns {@code void}. Its first parameter is an event, a {@link StreamEntry} of one, or a {@code List}
 * of either. It may also take the {@link Epoch}, and with a single event its {@link Position} and its headers as a
 * {@code Map<String, String>}. If the method throws, it gets the value again after up to ten seconds.
 *
 * <p>Several methods may share a consumer and its streams. Each event goes to the method with the most specific type,
 * and is passed if no method takes it. The other attributes need to be set on only one of these methods. All
 * attributes may have placeholders, such as <code>${billing.consumer}</code>.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface SynodListener {

    /** The name of the consumer. */
    String consumer();

    /**
     * Up to 16 streams, or prefixes that end in an asterisk. By default, the whole log. A listener with a transaction
     * manager is stuck if a release with other streams has passed an event of these; see {@link #revision}.
     */
    String[] streams() default {};

    /** The most values in a {@code List}; 500 by default. A batch never waits for more values. */
    String batchSize() default "";

    /** After how many failed attempts a value is parked and passed. By default, or with 0, none is ever parked. */
    String parkAfter() default "";

    /** How long a standby waits for an owner that has gone silent; {@code 10s} by default. */
    String lease() default "";

    /** How long a call may take before it is reported as hung; {@code 60s} by default. */
    String hungAfter() default "";

    /** The name of a {@link Codec} bean. By default, the bean for the event's type, or else text, bytes or JSON. */
    String codec() default "";

    /**
     * The name of a transaction manager for JDBC or JPA, or {@code none}. By default, the application's only one.
     * An application with several data sources must set this attribute.
     */
    String transactionManager() default "";

    /** The table that has the position, with or without its schema; {@code synod_consumers} by default. */
    String positionTable() default "";

    /** Where a consumer begins that does not exist yet: at the {@code earliest} value by default, or {@code latest}. */
    String startAt() default "";

    /**
     * A number to raise when the tables must be made again; 0 by default. The highest revision that runs owns the
     * consumer, and rebuilds once if another revision has made the tables. It needs a transaction manager and a
     * {@link SynodReset} method.
     */
    String revision() default "";

    /** With {@code false}, the listener waits for {@link SynodListeners#start(String)}. */
    String autoStartup() default "";
}
