package io.synod.cli.remote;

import io.synod.cluster.http.HttpStreamCalls;
import io.synod.cluster.http.ServiceCalls;
import io.synod.protocol.LogId;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.time.Duration;

/**
 * What a learner tells any token about its log.
 *
 * @param firstInstance the first instance that the learner retains
 * @param valueBytesMax the size of the largest value that the learner passes on
 */
public record LogExtent(LogId log, long firstInstance, int valueBytesMax) {

    private static final Duration ANSWER_MAX = Duration.ofSeconds(10);

    /** @throws CommandFailure if the learner does not say it */
    public static LogExtent at(JsonCalls learner) {
        try {
            ServiceCalls.Response response = learner.endpoint().call("/peer/extent", null, ANSWER_MAX);
            // The numbers are the log's id, the first and the last instance, and the limit.
            LongBuffer numbers = ByteBuffer.wrap(response.body()).asLongBuffer();
            if (response.status() != HttpURLConnection.HTTP_OK || numbers.remaining() < 4) {
                throw new IOException(HttpStreamCalls.refusal(response.status(), response.body()));
            }
            return new LogExtent(new LogId(numbers.get(0)), numbers.get(1), Math.toIntExact(numbers.get(3)));
        } catch (IOException e) {
            throw learner.unreachable(e);
        }
    }
}
