package io.synod.node.api;

import io.synod.node.access.Caller;
import io.synod.node.access.TokenWatch;
import io.synod.node.http.Request;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Ends a long transfer with its caller's token. The streams then throw {@link TokenWatch#problem}. */
final class TokenBoundBodies {

    private TokenBoundBodies() {}

    /** The token is checked after each read, and so also when a caller has held back the end of the body. */
    static InputStream upload(Request request) throws IOException {
        return new FilterInputStream(request.body()) {
            @Override
            public int read() throws IOException {
                int read = in.read();
                requireToken(request);
                return read;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int read = in.read(bytes, offset, length);
                requireToken(request);
                return read;
            }
        };
    }

    static OutputStream download(Request request, OutputStream body) {
        return new FilterOutputStream(body) {
            @Override
            public void write(int one) throws IOException {
                requireToken(request);
                out.write(one);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                requireToken(request);
                out.write(bytes, offset, length);
            }
        };
    }

    private static void requireToken(Request request) {
        Caller caller = request.caller();
        if (caller != null && !caller.isValid()) {
            if (request.exchange().status() == 0) {
                request.exchange().setHeader("WWW-Authenticate", "Bearer error=\"invalid_token\"");
            }
            throw TokenWatch.problem();
        }
    }
}
