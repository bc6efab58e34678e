package io.synod.torture.workload.read;

import io.synod.torture.application.Mark;
import io.synod.torture.workload.http.Http;
import io.synod.torture.workload.user.User;
import java.io.IOException;

/** A reader that goes from learner to learner, so that each learner must go on where another learner has stopped. */
abstract class HttpReads implements ReadWorkload.Way {

    final User user;
    private long turn = User.draw(1_000);

    HttpReads(User user) {
        this.user = user;
    }

    final ReaderCalls nextLearner() throws IOException {
        return new ReaderCalls(user, Http.choose(user.context.endpoints.readers(), turn++));
    }

    @Override
    public final Mark end() throws IOException, InterruptedException {
        return nextLearner().position();
    }
}
