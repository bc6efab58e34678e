package io.synod.node.api;

import io.synod.node.http.Call;
import io.synod.node.http.Handler;
import io.synod.node.http.Request;
import io.synod.node.problem.ProblemException;
import io.synod.node.reading.ReaderBudget;
import java.io.IOException;
import java.net.HttpURLConnection;

/**
 * Answers a read whose whole response lies in memory until it is sent, within the {@link ReaderBudget}.
 *
 * @param mediaType {@link Call#BYTES} or {@link Call#JSON}
 */
record BudgetedResponses(ReaderBudget budget, String mediaType, Maker maker) implements Handler {

    /** A response of this size fits into the buffers that its connection has anyway. */
    private static final int UNCOUNTED_BYTES_MAX = 8 << 10;

    /** Makes the body of a response. It may be called twice for one request. */
    interface Maker {
        byte[] make(Request request) throws IOException, InterruptedException;
    }

    @Override
    public void respond(Request request) throws IOException, InterruptedException {
        if (!answersAtOnce(request)) {
            try (ReaderBudget.Hold hold = request.openHold(budget)) {
                reserve(hold);
                byte[] response = maker.make(request);
                hold.keep(response.length);
                send(request, response);
            }
        }
    }

    /** Makes the response before it asks for room, since most answers are small, and many first wait for a quorum. */
    private boolean answersAtOnce(Request request) throws IOException, InterruptedException {
        byte[] response = maker.make(request);
        if (response.length <= UNCOUNTED_BYTES_MAX) {
            send(request, response);
            return true;
        }
        try (ReaderBudget.Hold hold = request.openHold(budget)) {
            if (!hold.tryReserve()) {
                return false;
            }
            hold.keep(response.length);
            send(request, response);
            return true;
        }
    }

    private static void reserve(ReaderBudget.Hold hold) throws InterruptedException {
        try {
            var unused = hold.reserve();
        } catch (ProblemException e) {
            // Released libraries repeat these calls after the status 503, and not after 429.
            throw ProblemException.unavailable(String.valueOf(e.getMessage()));
        }
    }

    private void send(Request request, byte[] response) throws IOException {
        if (mediaType.equals(Call.JSON)) {
            request.json(HttpURLConnection.HTTP_OK, response);
        } else {
            request.bytes(response);
        }
    }
}
