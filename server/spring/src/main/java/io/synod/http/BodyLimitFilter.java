package io.synod.http;

import io.synod.node.problem.ProblemType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Bounds the body of every request, so that a new call is bounded before anybody thinks of it. Only values, appends, checkpoints and the files of a
 * backup pass, whose calls bound them by the size of a value or by the room on the disk.
 */
final class BodyLimitFilter extends OncePerRequestFilter {

    static final int BYTES_MAX = 64 << 10;

    private final Refusals refusals;

    BodyLimitFilter(Refusals refusals) {
        this.refusals = refusals;
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        String path = request.getServletPath();
        return switch (request.getMethod()) {
            case "POST" -> path.equals("/api/values") || path.equals("/api/appends");
            case "PUT" -> path.startsWith("/api/checkpoints/") || path.equals("/actuator/restore");
            default -> false;
        };
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        long bytes = request.getContentLengthLong();
        HttpServletRequest bounded = request;
        if (bytes < 0 && request.getHeader(HttpHeaders.TRANSFER_ENCODING) != null) {
            byte[] body = request.getInputStream().readNBytes(BYTES_MAX + 1);
            bytes = body.length;
            bounded = new WithBody(request, new ByteArrayInputStream(body));
        }
        if (bytes > BYTES_MAX) {
            refusals.refuse(request, response, HttpStatus.BAD_REQUEST, ProblemType.BAD_REQUEST,
                    "the body must have at most " + BYTES_MAX + " bytes");
            return;
        }
        chain.doFilter(bounded, response);
    }

    /** A request whose body came in chunks, and has been read. */
    private static final class WithBody extends HttpServletRequestWrapper {

        private final ByteArrayInputStream body;

        WithBody(HttpServletRequest request, ByteArrayInputStream body) {
            super(request);
            this.body = body;
        }

        @Override
        public ServletInputStream getInputStream() {
            return new ServletInputStream() {
                @Override
                public int read() {
                    return body.read();
                }

                @Override
                public int read(byte[] into, int offset, int length) {
                    return body.read(into, offset, length);
                }

                @Override
                public boolean isFinished() {
                    return body.available() == 0;
                }

                @Override
                public boolean isReady() {
                    return true;
                }

                @Override
                public void setReadListener(ReadListener listener) {
                    throw new IllegalStateException("the body has been read already");
                }
            };
        }
    }
}
