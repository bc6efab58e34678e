/** The outcomes of submitted values, of appends, and of questions to learners. */
@NullMarked
package io.synod.submission.outcome;

import org.jspecify.annotations.NullMarked;
