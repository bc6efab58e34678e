package io.synod.node.api;

import io.synod.node.http.Call;
import io.synod.node.http.Request;
import io.synod.node.learner.LearnerPart;
import io.synod.node.problem.ProblemException;
import io.synod.response.ProblemType;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Answers {@link OperatorApi#BACKUP} and {@link OperatorApi#BACKUP_FILE}. Thread-safe. */
record BackupHandlers(LearnerPart learner) {

    private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{0,18})-([0-9]{0,18})");
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int BUFFER_BYTES = 64 << 10;

    /** The bytes of a file from {@code first} up to {@code end}, which is not included. */
    private record Range(long first, long end) {}

    void takeOrDrop(Request request) throws IOException, InterruptedException {
        String copy = request.text("copy");
        // An unset variable in a script leaves the value empty, and that must not drop a copy.
        if (!request.text("drop").isEmpty() && request.flag("drop")) {
            if (learner.hasDisk()) {
                learner.backups().release(copy);
            }
            request.empty(HttpURLConnection.HTTP_NO_CONTENT);
        } else if (request.flag("check")) {
            // A recovery has every learner check its store, and a learner in memory has nothing that could fail.
            if (learner.hasDisk()) {
                learner.backups().check();
            }
            request.empty(HttpURLConnection.HTTP_NO_CONTENT);
        } else {
            request.json(learner.backups().take(copy, request.flag("holes")));
        }
    }

    void file(Request request) throws IOException, InterruptedException {
        Path file = learner.hasDisk() ? learner.backups().file(request.text("copy"), request.text("path")) : null;
        if (file == null) {
            throw ProblemException.notFound(ProblemType.NOT_FOUND,
                    "the copy has no such file, or there is no such copy");
        }
        try (InputStream in = Files.newInputStream(file)) {
            long size = Files.size(file);
            Range asked = range(request.text("Range"), size);
            Range range = asked == null ? new Range(0, size) : asked;
            request.exchange().setHeader("Accept-Ranges", "bytes");
            if (asked != null && asked.first() >= size) {
                // A caller that resumes a finished download learns from this status that it has the whole file.
                request.exchange().setHeader("Content-Range", "bytes */" + size);
                throw new ProblemException(RANGE_NOT_SATISFIABLE, ProblemType.BAD_REQUEST,
                        "the range begins after the last byte; the file has " + size + " bytes");
            }
            if (asked != null) {
                request.exchange().setHeader("Content-Range",
                        "bytes " + range.first() + "-" + (range.end() - 1) + "/" + size);
            }
            OutputStream out = request.begin(asked == null ? HttpURLConnection.HTTP_OK : HttpURLConnection.HTTP_PARTIAL,
                    Call.BYTES, range.end() - range.first());
            in.skipNBytes(range.first());
            copy(in, out, request.isHead() ? 0 : range.end() - range.first());
        }
    }

    /** Returns null unless the header names one range. RFC 9110, 14.2, lets a server ignore others. */
    private static @Nullable Range range(String header, long size) {
        Matcher range = RANGE.matcher(header);
        if (!range.matches() || header.equals("bytes=-")) {
            return null;
        }
        String from = range.group(1);
        String to = range.group(2);
        long first = from.isEmpty() ? Math.max(0, size - Long.parseLong(to)) : Long.parseLong(from);
        long end = from.isEmpty() || to.isEmpty() ? size : Math.min(size, Long.parseLong(to) + 1);
        return first < end || first >= size ? new Range(first, end) : null;
    }

    private static void copy(InputStream in, OutputStream out, long bytes) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        long left = bytes;
        while (left > 0) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) {
                throw new IOException("a file of the copy ends " + left + " bytes early");
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }
}
