/**
 * The way into the log. Every value and every append of a client node passes through that node's one
 * {@link io.synod.submission.Submissions}, a threaded shell around the deterministic
 * {@link io.synod.submission.SubmissionMachine}.
 */
@NullMarked
package io.synod.submission;

import org.jspecify.annotations.NullMarked;
