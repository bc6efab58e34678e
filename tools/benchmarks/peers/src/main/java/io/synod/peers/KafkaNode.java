package io.synod.peers;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;

/**
 * One of three Kafka brokers, each of which is a controller too. A durable broker syncs each batch before it
 * acknowledges the batch, which is not Kafka's default. A broker is ready only when a second one runs.
 *
 * <pre>
 *   KafkaNode ID PORT memory|durable DIRECTORY
 * </pre>
 */
public final class KafkaNode {

    /** Has room for the largest value of a load, with the header of its batch. */
    static final int BATCH_BYTES_MAX = 2 << 20;

    private static final int CONTROLLER_ABOVE = 3;
    private static final String CLUSTER_ID = "cGVlcnNwZWVyc3BlZXJzMA";
    private static final String DURABLE = "log.flush.interval.messages=1\n";
    /** The directory is in memory then, so the log must not grow without bounds. */
    private static final String IN_MEMORY = """
            log.segment.bytes=67108864
            log.retention.bytes=268435456
            log.retention.check.interval.ms=1000
            log.initial.task.delay.ms=1000
            log.segment.delete.delay.ms=0
            """;

    private KafkaNode() {}

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[3]);
        String text = configuration(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]), directory)
                + (arguments[2].equals("durable") ? DURABLE : IN_MEMORY);
        Path file = Files.writeString(directory.resolve("server.properties"), text);
        if (StorageTool.execute(new String[] {"format", "-t", CLUSTER_ID, "-c", file.toString()}, System.out) != 0) {
            throw new IOException("Kafka could not format " + directory);
        }
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        KafkaRaftServer server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
        server.startup();
        System.out.println("ready");
        server.awaitShutdown();
    }

    /** No topic is compacted, so the cleaner does without the quarter of the heap that it would take. */
    private static String configuration(int id, int port, Path directory) {
        int controllers = port + CONTROLLER_ABOVE;
        return """
                process.roles=broker,controller
                node.id=%d
                controller.quorum.voters=0@127.0.0.1:%d,1@127.0.0.1:%d,2@127.0.0.1:%d
                listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d
                controller.listener.names=CONTROLLER
                log.dirs=%s
                min.insync.replicas=2
                message.max.bytes=%d
                log.cleaner.dedupe.buffer.size=2097152
                """.formatted(id, controllers, controllers + 1, controllers + 2, port + id, controllers + id,
                directory.resolve("log"), BATCH_BYTES_MAX);
    }
}
