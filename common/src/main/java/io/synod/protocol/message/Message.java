package io.synod.protocol.message;

/**
 * A message between nodes. The subinterfaces say which role a message is for, and a message for several roles
 * implements several of them. A {@code switch} over this interface or a subinterface has no {@code default}, so a new
 * message breaks the build wherever it must be handled.
 */
public sealed interface Message permits AcceptorMessage, ProposerMessage, LearnerMessage, ClientMessage, NodeMessage {}
