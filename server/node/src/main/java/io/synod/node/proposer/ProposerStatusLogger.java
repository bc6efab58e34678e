package io.synod.node.proposer;

import io.synod.logging.Logger;
import io.synod.proposer.HandOverEnded;
import io.synod.proposer.LeadershipChanged;
import io.synod.proposer.LogChanged;
import io.synod.proposer.Proposer;
import io.synod.protocol.LogId;
import io.synod.role.Output;
import io.synod.runtime.OutputSink;

/** Logs when the proposer gains or loses leadership, or meets another log. Candidacies are logged at debug level. */
record ProposerStatusLogger(int id, Logger log) implements OutputSink {

    @Override
    public void accept(Output output) {
        if (output instanceof LogChanged(LogId from, LogId to)) {
            log.warn("Proposer {} knew log {}; the acceptors hold log {}, and it proposes there from now on", id, from,
                    to);
        } else if (output instanceof LeadershipChanged changed) {
            log(changed);
        } else if (output instanceof HandOverEnded ended) {
            log.info("Proposer {} has {} over: {}", id,
                    ended.result() == HandOverEnded.Result.LEADS ? "handed" : "not handed", ended.inWords());
        }
    }

    private void log(LeadershipChanged changed) {
        switch (changed.to()) {
            case LEADER -> log.info("Proposer {} leads at ballot {} from instance {} on", id, changed.ballot(),
                    changed.firstInstance());
            case CANDIDATE -> log.debug("Proposer {} asks for leadership at ballot {}: {}", id, changed.ballot(),
                    changed.reason());
            case FOLLOWER -> {
                if (changed.from() == Proposer.State.LEADER) {
                    log.info("Proposer {} lost leadership at ballot {}: {}", id, changed.ballot(), changed.reason());
                } else {
                    log.debug("Proposer {} gives up ballot {}: {}", id, changed.ballot(), changed.reason());
                }
            }
        }
    }
}
