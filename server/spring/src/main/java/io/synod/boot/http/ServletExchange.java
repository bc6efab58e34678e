package io.synod.boot.http;

import io.synod.node.http.Exchange;
import io.synod.node.http.Request;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.util.WebUtils;

/** A request and its response in a servlet container. One thread uses it. */
final class ServletExchange implements Exchange {

    private final HttpServletRequest request;
    private final HttpServletResponse response;
    private final FilterChain chain;
    private final CallFilter filter;
    private final String path;
    private boolean begun;

    ServletExchange(HttpServletRequest request, HttpServletResponse response, FilterChain chain, CallFilter filter) {
        this.request = request;
        this.response = response;
        this.chain = chain;
        this.filter = filter;
        String rest = request.getPathInfo();
        this.path = filter.tablePath(rest == null ? request.getServletPath() : request.getServletPath() + rest);
    }

    @Override
    public String method() {
        return request.getMethod();
    }

    @Override
    public String path() {
        return path;
    }

    @Override
    public String target() {
        String query = request.getQueryString();
        return query == null ? request.getRequestURI() : request.getRequestURI() + "?" + query;
    }

    @Override
    public String source() {
        return request.getRemoteAddr();
    }

    /** Counts Tomcat's buffer for the request's head. Its other buffers fit into the rest of the heap. */
    @Override
    public int bufferBytes() {
        return 48 << 10;
    }

    @Override
    public String host() {
        return request.getServerName();
    }

    @Override
    public @Nullable String requestHeader(String name) {
        return request.getHeader(name);
    }

    @Override
    public List<String> requestHeaders(String name) {
        return Collections.list(request.getHeaders(name));
    }

    @Override
    public long requestBytes() {
        return request.getContentLengthLong();
    }

    @Override
    public InputStream requestBody() throws IOException {
        return request.getInputStream();
    }

    @Override
    public void setHeader(String name, String value) {
        response.setHeader(name, value);
    }

    @Override
    public @Nullable String header(String name) {
        return response.getHeader(name);
    }

    @Override
    public OutputStream begin(int status, long length) throws IOException {
        begun = true;
        response.setStatus(status);
        // The container counts an empty body itself, and knows which statuses must have no length.
        if (length > 0) {
            response.setContentLengthLong(length);
        }
        return response.getOutputStream();
    }

    @Override
    public int status() {
        return begun ? response.getStatus() : 0;
    }

    @Override
    public void passOn(Request allowed) throws IOException {
        begun = true;
        try {
            chain.doFilter(new AllowedRequest(request, allowed), response);
        } catch (ServletException e) {
            throw new IOException(e);
        }
    }

    @Override
    public boolean isOfOwnOrigin() {
        try {
            return WebUtils.isSameOrigin(new ServletServerHttpRequest(request));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public boolean answersPreflight() throws IOException {
        return filter.answersPreflight(path, request, response);
    }
}
