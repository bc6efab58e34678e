package io.synod.learner;

import io.synod.protocol.SessionId;

/**
 * An opening entry was delivered. It either opened a new session, or repeated the nonce of an open session and was
 * given that session.
 *
 * @param nonceHigh the high half of the opening's nonce
 * @param nonceLow the low half
 * @param session the session
 * @param window how many values the session may have outstanding; may be less than the opening asked for
 */
public record SessionOpened(long nonceHigh, long nonceLow, SessionId session, int window) implements LearnerOutput {}
