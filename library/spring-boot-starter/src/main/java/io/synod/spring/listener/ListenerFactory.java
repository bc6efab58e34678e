package io.synod.spring.listener;

import io.micrometer.observation.ObservationRegistry;
import io.synod.Codec;
import io.synod.ConsumerClaim;
import io.synod.Log;
import io.synod.LogConsumer;
import io.synod.LogStream;
import io.synod.Synod;
import io.synod.spring.container.Cursor;
import io.synod.spring.container.Endpoint;
import io.synod.spring.container.ListenerContainer;
import io.synod.spring.container.PositionStore;
import io.synod.spring.container.Projection;
import io.synod.spring.container.Projection.Trait;
import io.synod.spring.container.ResetHook;
import io.synod.spring.container.StreamPatterns;
import io.synod.spring.container.Warnings;
import io.synod.spring.observation.HandlerObservations;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.log.LogAccessor;
import org.springframework.util.ClassUtils;

/** Makes a listener from the methods of one consumer, and checks their attributes. */
record ListenerFactory(ConfigurableListableBeanFactory beans, String consumer, List<ListenerMethod> methods,
        @Nullable BeanMethod reset, @Nullable BeanMethod erasure) {

    private static final LogAccessor logger = new LogAccessor(SynodListeners.class);
    /** The name becomes a part of statements. */
    private static final String IDENTIFIER = "([\\p{L}_][\\p{L}\\d_]*|\"[\\p{L}\\d_ -]+\")";

    static String resolve(ConfigurableListableBeanFactory beans, BeanMethod method, String text) {
        String resolved = Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "");
        method.require(!resolved.contains("${"), "has a placeholder without a value: " + resolved);
        method.require(!resolved.contains("#{"), "may have placeholders, but no expression: " + resolved);
        return resolved;
    }

    Listener create() {
        Log<byte[]> log = beans.getBean(Synod.class).log(Codec.BYTES);
        String[] streams = streams();
        LogStream<byte[]> stream = StreamPatterns.viewOf(log, streams);
        Duration lease = duration("lease", SynodListener::lease, "10s");
        Duration hungAfter = duration("hungAfter", SynodListener::hungAfter, "60s");
        Supplier<LogConsumer<byte[]>> consumers =
                () -> log.consumer(consumer).streams(streams).lease(lease).hungAfter(hungAfter);
        LogConsumer<byte[]> unclaimed = consumers.get();
        PositionStore store = store(projection(List.of(streams), hook(stream), lease));
        requireFittingAttributes(store);
        Function<byte[], @Nullable Object> decoder =
                ListenerCodecs.decoder(beans, text("codec", SynodListener::codec, ""), methods, store.projection());
        Dispatcher dispatcher = new Dispatcher(methods, decoder, store::onUnknownEvent);
        HandlerObservations observations = new HandlerObservations(
                beans.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP));
        int parkAfter = number("parkAfter", SynodListener::parkAfter, 0, 0);
        // No value stops the rebuild of a listener that parks.
        Function<byte[], ?> check = parkAfter > 0 ? value -> value : decoder;
        Endpoint endpoint = new Endpoint(consumer, "the listener '" + consumer + "'", stream, consumers,
                claim -> cursor(store, withEpoch(claim), check),
                (values, epoch) -> observations.observe(consumer, values, () -> dispatcher.handle(values, epoch)),
                batchSize(), parkAfter, hungAfter, store);
        return new Listener(consumer, new ListenerContainer(endpoint, false), unclaimed,
                new ProgressWaits(consumer, stream, store), store, !(store instanceof PositionStore.InLog),
                isAutoStartup(), takeover(store));
    }

    private Projection projection(List<String> streams, ResetHook hook, Duration lease) {
        String table = text("positionTable", SynodListener::positionTable, "");
        if (!table.isEmpty() && !table.matches(IDENTIFIER + "(\\." + IDENTIFIER + "){0,2}")) {
            throw new IllegalStateException("positionTable is '" + table + "'; must be a name, such as shop.positions");
        }
        return new Projection(consumer, streams, beans.getBean(Synod.class), hook,
                erasure == null ? null : erasure::invoke, table, number("revision", SynodListener::revision, 0, 0),
                lease, traits(), new Warnings(consumer));
    }

    private Set<Trait> traits() {
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        String start = text("startAt", SynodListener::startAt, "earliest");
        if (start.equals("latest")) {
            traits.add(Trait.STARTS_AT_END);
        } else if (!start.equals("earliest")) {
            throw new IllegalStateException("startAt is '" + start + "'; must be earliest or latest");
        }
        if (allMethods().stream().map(BeanMethod::beanName).noneMatch(new DatabaseReach(beans)::leadsToDatabase)) {
            traits.add(Trait.HAS_NO_TABLES);
        } else if (String.valueOf(beans.resolveEmbeddedValue(
                "${spring.jpa.properties.hibernate.hbm2ddl.auto:${spring.jpa.hibernate.ddl-auto:}}"))
                .matches("create|create-drop|truncate")) {
            traits.add(Trait.DROPS_TABLES);
        }
        return traits;
    }

    private List<BeanMethod> allMethods() {
        return Stream.concat(methods.stream().map(one -> one.method),
                Stream.concat(Stream.ofNullable(reset), Stream.ofNullable(erasure))).toList();
    }

    private void requireFittingAttributes(PositionStore store) {
        Projection projection = store.projection();
        if (store instanceof PositionStore.InLog && (projection.revision() > 0 || !projection.table().isEmpty())) {
            throw new IllegalStateException("revision and positionTable need a transaction manager");
        }
        if (projection.revision() > 0 && (reset == null || projection.has(Trait.STARTS_AT_END))) {
            throw new IllegalStateException("a revision rebuilds from the earliest value, so it needs a @SynodReset"
                    + " method, and cannot start at the latest");
        }
        boolean hasDatabase =
                !(store instanceof PositionStore.InLog) || hasDataSource() && !projection.has(Trait.HAS_NO_TABLES);
        if (hasDatabase && erasure == null) {
            throw new IllegalStateException("it has a database, where erased values would stay. Add a method"
                    + " '@SynodErasure void erase(String stream, Position before)' that deletes them, and leave it"
                    + " empty if the tables have nothing to erase; see docs/build/projections.md#erasures");
        }
    }

    private boolean hasDataSource() {
        return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, DataSource.class).length > 0;
    }

    private static Cursor cursor(PositionStore store, ConsumerClaim<byte[]> claim, Function<byte[], ?> decoder) {
        Projection projection = store.projection();
        if (projection.has(Trait.STARTS_AT_END) && claim.position() == null && store.progress().generation() == 0) {
            // A reset makes the end the consumer's origin, so a new database does not get the older values either.
            projection.unclaimed().reset(projection.end());
            throw new Cursor.HandoverException("is new, and begins at the end of the log");
        }
        return store.cursor(claim, decoder);
    }

    private static ConsumerClaim<byte[]> withEpoch(@Nullable ConsumerClaim<byte[]> claim) {
        if (claim == null || claim.epoch() == 0) {
            throw new Cursor.UselessClaimException("the cluster gives its consumer no owner. A listener needs a token"
                    + " that may write the consumer");
        }
        return claim;
    }

    private ResetHook hook(LogStream<byte[]> stream) {
        if (reset == null) {
            return new ResetHook(consumer, stream, null, false);
        }
        return reset.declared().getParameterCount() == 1
                ? new ResetHook(consumer, stream, reset::invoke, true)
                : new ResetHook(consumer, stream, unused -> reset.invoke(), false);
    }

    private PositionStore store(Projection projection) {
        String name = text("transactionManager", SynodListener::transactionManager, "");
        if (name.equals("none")) {
            return new PositionStore.InLog(projection);
        }
        if (ClassUtils.isPresent("org.springframework.transaction.TransactionManager", getClass().getClassLoader())) {
            PositionStore row = ListenerTransactions.store(beans, projection, name, allMethods());
            if (row != null) {
                return row;
            }
        }
        if (!name.isEmpty() || hasDataSource()) {
            throw new IllegalStateException("the database has no transaction manager; define one, or "
                    + ListenerTransactions.OPT_OUT);
        }
        logger.info("the listener '" + consumer + "' has no transaction manager, so values may come more than once");
        return new PositionStore.InLog(projection);
    }

    private @Nullable TestTakeover takeover(PositionStore store) {
        boolean isTest = beans.containsBean(TestTakeover.CLUSTER_BEAN);
        return isTest ? new TestTakeover(beans.getBean(Synod.class), store, store.projection().hook()) : null;
    }

    private String[] streams() {
        List<List<String>> all = methods.stream().map(one -> Stream.of(one.annotation.streams())
                .map(name -> resolve(beans, one.method, name)).sorted().distinct().toList()).distinct().toList();
        if (all.size() > 1) {
            throw new IllegalStateException("its methods must have the same streams, but have " + all);
        }
        return all.getFirst().toArray(String[]::new);
    }

    private int batchSize() {
        boolean isBatch = methods.stream().anyMatch(one -> one.isBatch);
        int size = number("batchSize", SynodListener::batchSize, isBatch ? 500 : 1, 1);
        if (size > 1 && !isBatch) {
            throw new IllegalStateException("batchSize needs a method that takes a List");
        }
        return size;
    }

    private boolean isAutoStartup() {
        String text = text("autoStartup", SynodListener::autoStartup, "true");
        if (!text.matches("(?i)true|false")) {
            throw new IllegalStateException("autoStartup is '" + text + "'; must be true or false");
        }
        return Boolean.parseBoolean(text);
    }

    private int number(String name, Function<SynodListener, String> attribute, int byDefault, int min) {
        String text = text(name, attribute, Integer.toString(byDefault));
        if (!text.matches("\\d{1,9}") || Integer.parseInt(text) < min) {
            throw new IllegalStateException(name + " is '" + text + "'; must be a number of " + min + " or more");
        }
        return Integer.parseInt(text);
    }

    private Duration duration(String name, Function<SynodListener, String> attribute, String byDefault) {
        String text = text(name, attribute, byDefault);
        try {
            return DurationStyle.detectAndParse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(name + " is '" + text + "'; must be a duration, such as " + byDefault, e);
        }
    }

    private String text(String name, Function<SynodListener, String> attribute, String byDefault) {
        List<String> given = methods.stream().map(one -> resolve(beans, one.method, attribute.apply(one.annotation)))
                .filter(text -> !text.isEmpty()).distinct().toList();
        if (given.size() > 1) {
            throw new IllegalStateException("its methods disagree on " + name + ": " + given);
        }
        return given.isEmpty() ? byDefault : given.getFirst();
    }
}
