package io.synod;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A future that reports each call through which the application gets its failure. A stage such as {@code thenRun} only
 * passes a failure on, so the calls on that stage count instead. Thread-safe.
 */
abstract class WatchedFuture<V> extends CompletableFuture<V> {

    /** The first future of a chain of stages. */
    interface Root {

        void onSeen();

        void onStage();
    }

    private static final class Stage<V> extends WatchedFuture<V> {

        private final Root root;

        Stage(Root root) {
            this.root = root;
        }

        @Override
        Root root() {
            return root;
        }
    }

    abstract Root root();

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        root().onStage();
        return new Stage<>(root());
    }

    @Override
    public V join() {
        root().onSeen();
        return super.join();
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
        root().onSeen();
        return super.get();
    }

    /** A caller whose time runs out learns that the append may be missing. */
    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        root().onSeen();
        return super.get(timeout, unit);
    }

    @Override
    public V getNow(V ifAbsent) {
        return isCompletedExceptionally() ? join() : super.getNow(ifAbsent);
    }

    @Override
    public boolean isCompletedExceptionally() {
        boolean hasFailed = super.isCompletedExceptionally();
        if (hasFailed) {
            root().onSeen();
        }
        return hasFailed;
    }

    @Override
    public State state() {
        State state = super.state();
        if (state == State.FAILED) {
            root().onSeen();
        }
        return state;
    }

    @Override
    public Throwable exceptionNow() {
        root().onSeen();
        return super.exceptionNow();
    }

    /** The JDK calls this method when the stage of another future takes over this outcome. */
    @Override
    public CompletableFuture<V> toCompletableFuture() {
        root().onSeen();
        return super.toCompletableFuture();
    }

    @Override
    public <U> CompletableFuture<U> handle(BiFunction<? super V, Throwable, ? extends U> action) {
        root().onSeen();
        return super.handle(action);
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(BiFunction<? super V, Throwable, ? extends U> action) {
        root().onSeen();
        return super.handleAsync(action);
    }

    @Override
    public <U> CompletableFuture<U> handleAsync(
            BiFunction<? super V, Throwable, ? extends U> action, Executor executor) {
        root().onSeen();
        return super.handleAsync(action, executor);
    }

    @Override
    public CompletableFuture<V> whenComplete(BiConsumer<? super V, ? super Throwable> action) {
        root().onSeen();
        return super.whenComplete(action);
    }

    @Override
    public CompletableFuture<V> whenCompleteAsync(BiConsumer<? super V, ? super Throwable> action) {
        root().onSeen();
        return super.whenCompleteAsync(action);
    }

    @Override
    public CompletableFuture<V> whenCompleteAsync(BiConsumer<? super V, ? super Throwable> action, Executor executor) {
        root().onSeen();
        return super.whenCompleteAsync(action, executor);
    }

    @Override
    public CompletableFuture<V> exceptionally(Function<Throwable, ? extends V> action) {
        root().onSeen();
        return super.exceptionally(action);
    }

    @Override
    public CompletableFuture<V> exceptionallyAsync(Function<Throwable, ? extends V> action) {
        root().onSeen();
        return super.exceptionallyAsync(action);
    }

    @Override
    public CompletableFuture<V> exceptionallyAsync(Function<Throwable, ? extends V> action, Executor executor) {
        root().onSeen();
        return super.exceptionallyAsync(action, executor);
    }

    @Override
    public CompletableFuture<V> exceptionallyCompose(Function<Throwable, ? extends CompletionStage<V>> action) {
        root().onSeen();
        return super.exceptionallyCompose(action);
    }

    @Override
    public CompletableFuture<V> exceptionallyComposeAsync(Function<Throwable, ? extends CompletionStage<V>> action) {
        root().onSeen();
        return super.exceptionallyComposeAsync(action);
    }

    @Override
    public CompletableFuture<V> exceptionallyComposeAsync(
            Function<Throwable, ? extends CompletionStage<V>> action, Executor executor) {
        root().onSeen();
        return super.exceptionallyComposeAsync(action, executor);
    }
}
