package io.synod.embedded;

import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;

/** The replicated object of these tests. */
interface Counter {

    @Command
    long add(long amount);

    @Command
    default long addLength(byte[] bytes) {
        return add(bytes.length);
    }

    @Query
    long sum();

    static Replicated<Counter> at(Synod synod) {
        return synod.replicate("counter", Counter.class, new InMemory());
    }

    final class InMemory implements Counter {

        private long sum;

        @Override
        public long add(long amount) {
            sum += amount;
            return sum;
        }

        @Override
        public long sum() {
            return sum;
        }
    }
}
