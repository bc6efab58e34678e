package io.synod.spring.listener;

import io.synod.Log;
import io.synod.submission.AppendWatch;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.log.LogAccessor;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns once of each place that appends in a transaction, whose rollback cannot take the append back. In a
 * listener's transaction, {@link ListenerCall} refuses the append instead, unless it has a key. This class is loaded
 * only if the application has spring-tx. Thread-safe.
 */
final class RollbackWarning implements AppendWatch.Watcher {

    private static final LogAccessor logger = new LogAccessor(RollbackWarning.class);
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Set<String> warned = ConcurrentHashMap.newKeySet();

    @Override
    public void onAppend(boolean hasKey) {
        if (!hasKey) {
            ListenerCall.refuseAppendWithoutKey();
        }
        if (!TransactionSynchronizationManager.isSynchronizationActive()
                || !TransactionSynchronizationManager.isActualTransactionActive()
                || TransactionSynchronizationManager.isCurrentTransactionReadOnly() || !logger.isWarnEnabled()) {
            return;
        }
        if (ListenerTransactions.isCurrent()) {
            return;
        }
        String place = STACK.walk(frames -> frames.filter(frame -> !isOfLibrary(frame.getDeclaringClass()))
                .findFirst().map(Object::toString).orElse("an unknown place"));
        if (!warned.contains(place)) {
            TransactionSynchronizationManager.registerSynchronization(new Pending(this, place));
        }
    }

    private static boolean isOfLibrary(Class<?> type) {
        return type == RollbackWarning.class || type == AppendWatch.class || type.getName().startsWith("java.")
                || type.getPackageName().equals(Log.class.getPackageName());
    }

    /** A transaction still counts as active after its commit, but then makes this call no more. */
    private record Pending(RollbackWarning owner, String place) implements TransactionSynchronization {

        @Override
        public void beforeCompletion() {
            if (owner.warned.add(place)) {
                logger.warn(place + " appends in a transaction, and the values stay in the log if that is rolled back. "
                        + "Append outside the transaction, and let a @SynodListener write the tables; see"
                        + " docs/build/spring.md#transactions");
            }
        }
    }
}
