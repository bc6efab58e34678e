package io.synod;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the list of streams, from {@link Log#listStreams}.
 *
 * @param streams the streams, in the order of their names' bytes in UTF-8
 * @param next the name after which the next page begins; null at the end of the list. Only null ends the list, because
 *     a page may be short or empty where retention has dropped many streams
 * @param isComplete false if retention has dropped values. A stream without a retained value is not listed
 */
public record StreamPage(List<StreamSummary> streams, @Nullable String next, boolean isComplete) {}
