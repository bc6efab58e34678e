package sample;

import io.synod.Append;
import io.synod.Codec;
import io.synod.Command;
import io.synod.Log;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Has what needs reflection: types that are not public, a default method, and a constructor with arguments. */
public class Main {

    record Amount(long cents) {}

    static final class Entry {
        private final Amount amount;

        Entry(Amount amount) {
            this.amount = amount;
        }
    }

    interface Total {
        @Command
        void add(Entry entry);

        @Query
        long get();

        default void addCent() {
            add(new Entry(new Amount(1)));
        }
    }

    static class InMemoryTotal implements Total {
        private final List<Entry> entries = new ArrayList<>();

        @Override
        public void add(Entry entry) {
            entries.add(entry);
        }

        @Override
        public long get() {
            return entries.stream().mapToLong(entry -> entry.amount.cents()).sum();
        }
    }

    public static void main(String[] args) throws IOException {
        try (Synod synod = EmbeddedSynod.member(0, args[1]).directory(Path.of(args[0])).start();
                Replicated<Total> total = synod.replicate("total", Total.class, new InMemoryTotal())) {
            for (int i = 0; i < 500; i++) {
                total.call().addCent();
            }
            // Reading a stream opens the index of streams, which is the member's RocksDB.
            Log<String> log = synod.log(Codec.TEXT);
            log.append(Append.of("500").to("runs")).join();
            if (log.stream("runs").read().values().size() * 500L != total.read().get()) {
                throw new IllegalStateException("the stream lacks a run");
            }
            System.out.println("total " + total.read().get());
            System.in.readAllBytes();
        }
    }
}
