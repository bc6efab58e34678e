package io.synod.node.learner.storage;

import io.synod.node.learner.segment.LogOwner;
import io.synod.node.learner.segment.LogTable;
import io.synod.storage.StoreIdentity;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

/** Opens real tables whose disk fails at one commit. */
record FailingLogTable(int failAt, IOException failure) implements LogTable.Opener {

    @Override
    public LogTable open(Path directory, StoreIdentity identity, LogOwner owner) throws IOException {
        LogTable table = SEGMENTS.open(directory, identity, owner);
        AtomicInteger commits = new AtomicInteger();
        return (LogTable) Proxy.newProxyInstance(LogTable.class.getClassLoader(), new Class<?>[] {LogTable.class},
                (_, method, arguments) -> {
                    if (method.getName().equals("commit") && commits.incrementAndGet() == failAt) {
                        throw failure;
                    }
                    try {
                        return method.invoke(table, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }
}
