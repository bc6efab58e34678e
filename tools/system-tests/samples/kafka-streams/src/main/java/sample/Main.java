package sample;

import io.synod.Command;
import io.synod.Query;
import io.synod.Replicated;
import io.synod.Synod;
import io.synod.embedded.EmbeddedSynod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Consumed;

/** Sums amounts in a store of Kafka Streams, which is a RocksDB too, and adds the sum to a replicated object. */
public class Main {

    interface Total {
        @Command
        void add(long amount);

        @Query
        long get();
    }

    static class InMemoryTotal implements Total {
        private long total;

        @Override
        public void add(long amount) {
            total += amount;
        }

        @Override
        public long get() {
            return total;
        }
    }

    public static void main(String[] args) throws IOException {
        try (Synod synod = EmbeddedSynod.member(0, args[1]).directory(Path.of(args[0])).start();
                Replicated<Total> total = synod.replicate("total", Total.class, new InMemoryTotal())) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("amounts", Consumed.with(Serdes.String(), Serdes.Long())).groupByKey().reduce(Long::sum)
                    .toStream().foreach((key, sum) -> total.call().add(sum));
            Properties properties = new Properties();
            properties.put(StreamsConfig.STATE_DIR_CONFIG, args[0] + "-kafka");
            try (TopologyTestDriver streams = new TopologyTestDriver(builder.build(), properties)) {
                streams.createInputTopic("amounts", new StringSerializer(), new LongSerializer())
                        .pipeInput("ann", 500L);
            }
            System.out.println("total " + total.read().get());
            System.in.readAllBytes();
        }
    }
}
