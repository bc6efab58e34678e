package io.synod.peers;

import io.synod.cli.load.LoadGenerator;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Runs loads in the process of an embedded member, one for each line of {@code NUMBER CALLERS BYTES WARMUP-MILLIS MILLIS}. */
final class MemberLoads {

    private MemberLoads() {}

    /** Says that the member is ready, and returns at the end of the standard input. Only the leader runs a load. */
    static void serve(BooleanSupplier leads, Entries entries) throws IOException, InterruptedException {
        System.out.println("ready");
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            int[] numbers = Stream.of(line.split(" ")).mapToInt(Integer::parseInt).toArray();
            System.out.println("load " + numbers[0]);
            if (leads.getAsBoolean()) {
                System.out.println(new LoadGenerator(numbers[1], numbers[2], _ -> {}).run(
                        load -> PutGet.run(load, entries), Duration.ofMillis(numbers[3]), Duration.ofMillis(numbers[4]))
                        .toJson());
            }
            System.out.println("done " + numbers[0]);
        }
    }
}
