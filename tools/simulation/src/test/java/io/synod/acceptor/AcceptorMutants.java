package io.synod.acceptor;

import io.synod.acceptor.setup.AcceptorRules;
import io.synod.acceptor.setup.AcceptorSettings;
import io.synod.acceptor.state.AcceptorRecovery;
import io.synod.acceptor.state.AcceptorWrite;
import io.synod.proposer.Proposer;
import io.synod.proposer.ProposerMutants;
import io.synod.proposer.setup.ProposerSettings;
import io.synod.protocol.Ballot;
import io.synod.protocol.NodeType;
import io.synod.protocol.StorageId;
import io.synod.protocol.entry.LogEntry;
import io.synod.protocol.membership.Member;
import io.synod.protocol.membership.Membership;
import io.synod.protocol.membership.Memberships;
import io.synod.protocol.message.Accept;
import io.synod.protocol.message.AcceptedEntry;
import io.synod.protocol.message.AcceptorBeacon;
import io.synod.protocol.message.Message;
import io.synod.protocol.message.PromisePage;
import io.synod.protocol.message.ReadIndexRequest;
import io.synod.protocol.message.ReadIndexResponse;
import io.synod.protocol.message.RegisterLearner;
import io.synod.role.Durability;
import io.synod.role.Effects;
import io.synod.role.Sender;
import io.synod.simulation.node.Roles;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Acceptors that are broken on purpose, each at one point. */
public final class AcceptorMutants {

    private AcceptorMutants() {}

    private interface Maker {
        Acceptor make(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random);
    }

    private static Roles roles(Maker maker) {
        return new Roles() {
            @Override
            public Acceptor acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random) {
                return maker.make(settings, recovered, random);
            }
        };
    }

    /** Takes the ballot of any accept for a ballot of its own log. */
    public static Roles acceptsBallotsOfAnyLog() {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random, new AcceptorRules() {
            @Override
            public boolean isOfLog(Ballot ballot, Ballot ofHeartbeat) {
                return true;
            }
        }));
    }

    /**
     * As libpaxos: a ballot of the same round and proposer is promised again, whatever its incarnation.
     *
     * @param others makes the other roles
     */
    public static Roles promisesAnEqualBallotToAnotherIncarnation(Roles others) {
        return new Roles() {
            @Override
            public Acceptor acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random) {
                return new Acceptor(settings, recovered, random, new AcceptorRules() {
                    @Override
                    public boolean mayPromise(Ballot ballot, Ballot promised) {
                        return super.mayPromise(ballot, promised) || isEqualInLibpaxos(ballot, promised);
                    }

                    @Override
                    public boolean mayAccept(Ballot ballot, Ballot promised) {
                        return super.mayAccept(ballot, promised) || isEqualInLibpaxos(ballot, promised);
                    }
                });
            }

            @Override
            public Proposer proposer(ProposerSettings settings, long incarnation, RandomGenerator random) {
                return others.proposer(settings, incarnation, random);
            }
        };
    }

    /** A learner that delivered in another log counts as all of them, and those of this log as none. */
    public static Roles leavesItsLogForOneLearner() {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random) {
            @Override
            public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
                if (!(message instanceof RegisterLearner register) || from.node().type() == NodeType.CLIENT) {
                    super.onMessage(from, message, nowNanos, effects);
                } else if (register.logId().equals(view(nowNanos).logId())) {
                    super.onMessage(from, new RegisterLearner(register.logId(), 0, register.values(), false), nowNanos,
                            effects);
                } else {
                    for (int id = 0; id < settings.layout().learners(); id++) {
                        super.onMessage(new Sender(settings.layout().learner(id), from.incarnation()), register,
                                nowNanos, effects);
                    }
                }
            }
        });
    }

    private static boolean isEqualInLibpaxos(Ballot ballot, Ballot promised) {
        return ballot.round() == promised.round() && ballot.proposerId() == promised.proposerId();
    }

    private static Roles with(AcceptorRules rules) {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random, rules));
    }

    /** It promises what it is asked to. */
    public static Roles promisesALowerBallot() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayPromise(Ballot ballot, Ballot promised) {
                return true;
            }
        });
    }

    /** It accepts below its promise. */
    public static Roles acceptsBelowItsPromise() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayAccept(Ballot ballot, Ballot promised) {
                return true;
            }
        });
    }

    /** After a restart it remembers what it accepted, but no promise beyond that. */
    public static Roles forgetsItsPromiseOnRestart() {
        return roles((settings, recovered, random) -> new Acceptor(settings, withoutPromise(recovered), random));
    }

    private static AcceptorRecovery withoutPromise(AcceptorRecovery stored) {
        AcceptorRecovery recovered = stored.inMemory();
        Ballot highest = Ballot.NONE;
        for (AcceptedEntry entry : recovered.accepted()) {
            highest = Ballot.max(highest, entry.ballot());
        }
        return new AcceptorRecovery(
                recovered.storageId(),
                recovered.noted(),
                recovered.logId(),
                highest,
                recovered.trimPoint(),
                recovered.accepted(),
                recovered.rejoins(),
                recovered.watermark(),
                recovered.memberships());
    }

    /** After a restart it remembers its promise, but not the newest batch that it accepted. */
    public static Roles forgetsItsLastAcceptOnRestart() {
        return roles((settings, stored, random) -> {
            AcceptorRecovery recovered = stored.inMemory();
            List<AcceptedEntry> accepted = recovered.accepted();
            return new Acceptor(
                    settings,
                    new AcceptorRecovery(
                            recovered.storageId(),
                            recovered.noted(),
                            recovered.logId(),
                            recovered.promised(),
                            recovered.trimPoint(),
                            accepted.subList(0, Math.max(0, accepted.size() - 1)),
                            recovered.rejoins(),
                            recovered.watermark(),
                            recovered.memberships()),
                    random);
        });
    }

    /** The first page of a promise says that there is nothing above it. */
    public static Roles claimsThatAPageIsTheLast() {
        return with(new AcceptorRules() {
            @Override
            public long coveredThrough(long collectedThrough, long highestAccepted) {
                return PromisePage.NOTHING_ABOVE;
            }
        });
    }

    /** The log is formed when a majority of the acceptors has noted this one. */
    public static Roles formsTheLogByAMajority() {
        return with(new AcceptorRules() {
            @Override
            public boolean completesForming(int othersAgreed, int others) {
                return othersAgreed + 1 > (others + 1) / 2;
            }
        });
    }

    /** It trims all that a learner asks for. */
    public static Roles trimsWithoutTheQuorum() {
        return with(new AcceptorRules() {
            @Override
            public long trimBound(long asked, long heldByQuorum) {
                return asked;
            }
        });
    }

    /** It trims what the smaller quorum of learners has, however much room there is. */
    public static Roles trimsByTheSmallerQuorumAtOnce() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayTrimByMin(boolean nearlyFull) {
                return true;
            }
        });
    }

    /** It waits for the whole trim quorum until it is full. */
    public static Roles waitsForLearnersThatAreGone() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayTrimByMin(boolean nearlyFull) {
                return false;
            }
        });
    }

    /** A learner is left out of the trim quorum as soon as that is asked for, however lately it spoke. */
    public static Roles excludesALearnerThatIsAlive() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayExclude(long silentNanos, long goneNanos) {
                return true;
            }
        });
    }

    /** What causes no write is answered at once, though an earlier write may not be durable yet. */
    public static Roles answersARepeatBeforeTheCommit() {
        return hasty((from, wrote) -> !wrote);
    }

    /** A role of the same node is answered at once. */
    public static Roles answersACoLocatedRoleBeforeTheCommit() {
        return hasty((from, wrote) -> from);
    }

    /** A promise or an accepted goes before the commit, where the predicate of "co-located" and "wrote" says so. */
    private static Roles hasty(BiPredicate<Boolean, Boolean> now) {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random) {
            @Override
            public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
                int waiting = effects.afterCommit().size();
                int writes = effects.writes().size();
                super.onMessage(from, message, nowNanos, effects);
                boolean wrote = effects.writes().size() > writes;
                boolean local = from.node().equals(settings.layout().acceptor(settings.id()));
                if (now.test(local, wrote)) {
                    List<Effects.Outgoing> hurried =
                            effects.afterCommit().subList(waiting, effects.afterCommit().size());
                    hurried.removeIf(outgoing -> {
                        boolean moves = outgoing.to().equals(from.node())
                                && Durability.of(outgoing.message()) == Durability.AFTER_COMMIT;
                        if (moves) {
                            effects.now().add(outgoing);
                        }
                        return moves;
                    });
                }
            }
        });
    }

    /** It accepts in every instance, whoever decides it. */
    public static Roles votesThoughItIsNoMember() {
        return with(new AcceptorRules() {
            @Override
            public boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
                return true;
            }
        });
    }

    /** What a learner reported counts for the one that comes after it under its id. */
    public static Roles countsReportsOfFormerLearners() {
        return with(new AcceptorRules() {
            @Override
            public boolean isSameLearner(Member learner, @Nullable Membership before) {
                return true;
            }
        });
    }

    /** After a restart it goes by the members that formed the log, until it is told better. */
    public static Roles forgetsMembershipsOnRestart() {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random) {
            @Override
            public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
                super.onMemberships(newMemberships, nowNanos, effects);
                effects.writes().removeIf(write -> write instanceof AcceptorWrite.MembershipsKnown(Memberships known)
                        && known.number() > 1);
            }
        });
    }

    /** It goes by other members, and tells of them, as soon as it has accepted them. */
    public static Roles tellsMembersThatItAccepted() {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random) {
            private @Nullable Memberships known;

            @Override
            public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
                known = newMemberships;
                super.onMemberships(newMemberships, nowNanos, effects);
            }

            @Override
            public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
                int writes = effects.writes().size();
                super.onMessage(from, message, nowNanos, effects);
                LogEntry.Members change = message instanceof Accept accept && effects.writes().size() > writes
                        ? LogEntry.Members.in(accept.value())
                        : null;
                if (change != null && known != null) {
                    effects.adopt(change.after(known, ((Accept) message).instance()));
                }
            }
        });
    }

    /** One that lost its store votes as the member whose id it has. */
    public static Roles votesOnAnyStore() {
        return with(new AcceptorRules() {
            @Override
            public boolean isMember(Memberships memberships, int acceptor, StorageId own) {
                return memberships.number() > 1
                        ? memberships.newest().storageIdOf(acceptor).isKnown()
                        : super.isMember(memberships, acceptor, own);
            }

            @Override
            public boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
                Membership members = memberships.at(instance);
                return members != null && members.number() > 1
                        ? members.storageIdOf(acceptor).isKnown()
                        : super.votesIn(memberships, acceptor, own, instance);
            }
        });
    }

    /** A new one calls all trimmed that others decide before it votes. */
    public static Roles callsTrimmedWhatIsBeforeItsStart() {
        return with(new AcceptorRules() {
            @Override
            public long trimmedAtStart(long takenOver, long first) {
                return first - 1;
            }
        });
    }

    /** It forms a log that continues another one as if nothing were taken over. */
    public static Roles takesNothingOver() {
        return with(new AcceptorRules() {
            @Override
            public long trimmedAtStart(long takenOver, long first) {
                return 0;
            }
        });
    }

    /** A new one calls that trimmed once it has heard that it is decided, whether learners have it or not. */
    public static Roles callsTrimmedWhatIsDecidedBeforeItsStart() {
        return roles((settings, recovered, random) -> {
            long[] start = {0};
            long[] watermark = {0};
            return new Acceptor(settings, recovered, random, new AcceptorRules() {
                @Override
                public long trimmedAtStart(long takenOver, long first) {
                    start[0] = first;
                    return takenOver;
                }

                @Override
                public long trimBound(long asked, long durableAtQuorum) {
                    long allowed = super.trimBound(asked, durableAtQuorum);
                    return watermark[0] >= start[0] - 1 ? Math.max(allowed, start[0] - 1) : allowed;
                }
            }) {
                @Override
                public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
                    watermark[0] = view(nowNanos).watermark();
                    super.onMessage(from, message, nowNanos, effects);
                }
            };
        });
    }

    /** It takes no other members where it has no room. */
    public static Roles refusesAChangeWhenFull() {
        return with(new AcceptorRules() {
            @Override
            public boolean passesTheBound(boolean isOfChange) {
                return false;
            }
        });
    }

    /** A store that rejoins takes part among the members before it too, though it lacks what they decided. */
    public static Roles rejoinsAmongFormerMembers() {
        return new Roles() {
            @Override
            public Acceptor acceptor(AcceptorSettings settings, AcceptorRecovery recovered, RandomGenerator random) {
                return new Acceptor(settings, recovered, random, new AcceptorRules() {
                    @Override
                    public boolean votesIn(Memberships memberships, int acceptor, StorageId own, long instance) {
                        Membership members = memberships.at(instance);
                        return members != null && members.storageIdOf(acceptor).isKnown()
                                && memberships.names(acceptor, own);
                    }
                });
            }

            @Override
            public Proposer proposer(ProposerSettings settings, long incarnation, RandomGenerator random) {
                return ProposerMutants.countsAnyStoreOfAMembersId().proposer(settings, incarnation, random);
            }
        };
    }

    /** It trims what former members decided on the word of the learners that it hears, however few they are. */
    public static Roles goesBelowTheSmallerQuorumAfterAChange() {
        return with(new AcceptorRules() {
            @Override
            public int trimQuorumAfterChange(int quorum, int min, int heard) {
                return super.trimQuorumAfterChange(quorum, 1, heard);
            }
        });
    }

    /** It answers read index requests as the member whose id it has, though it lost what that one accepted. */
    public static Roles answersReadsWhileItRejoins() {
        return roles((settings, recovered, random) -> new Acceptor(settings, recovered, random) {
            private @Nullable Memberships known;

            @Override
            public void onMemberships(Memberships newMemberships, long nowNanos, Effects effects) {
                known = newMemberships;
                super.onMemberships(newMemberships, nowNanos, effects);
            }

            @Override
            public void onMessage(Sender from, Message message, long nowNanos, Effects effects) {
                super.onMessage(from, message, nowNanos, effects);
                if (message instanceof ReadIndexRequest request && known != null
                        && view(nowNanos).status() == AcceptorBeacon.Status.REJOINING) {
                    effects.send(from.node(), new ReadIndexResponse(request.number(), request.logId(),
                            known.newest().storageIdOf(settings.id()), 0));
                }
            }
        });
    }

    /** It confirms an erasure while its files still have the trimmed batches. */
    public static Roles confirmsErasuresAtTheTrim() {
        return with(new AcceptorRules() {
            @Override
            public long confirmsErasure(long purged, long durableTrimPoint) {
                return durableTrimPoint;
            }
        });
    }

    /** It never has its store purged. */
    public static Roles neverPurges() {
        return with(new AcceptorRules() {
            @Override
            public boolean mayPurge(long erasure, long durableTrimPoint) {
                return false;
            }
        });
    }
}
