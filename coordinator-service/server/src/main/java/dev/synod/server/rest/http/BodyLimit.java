package dev.synod.server.rest.http;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Refuses bodies over 1 MiB: at once if their length is known, else when more has been read. Large bodies share a fixed
 * part of the heap; a request waits for up to 2 s until there is room.
 *
 * <p>It is a filter, so it runs before anything reads the body. A request with a known length needs no wrapper.
 */
public final class BodyLimit extends HttpFilter {

    public static final int BYTES = 1 << 20;

    /** Up to this size, a body costs no more memory than the rest of its request. */
    public static final int SMALL = 16 << 10;

    private final transient JsonMapper mapper;
    private final transient ClientRoom room;

    /** @param most total size in bytes of the large bodies that are read at once; 1 MiB or more */
    public BodyLimit(JsonMapper mapper, int most) {
        this.mapper = mapper;
        this.room = new ClientRoom(most);
    }

    /** The problem for a body over the limit. */
    public static Problem problem() {
        return Problem.of(
                ProblemType.TOO_LARGE,
                "The body is larger than " + BYTES + " bytes. Send less at once.",
                Map.of("limit", BYTES));
    }

    /** The problem for a body that got no room because of too many others. */
    static Problem noRoom() {
        return Problem.of(
                ProblemType.OVERLOADED,
                "This instance is reading too many large bodies, so nothing was done. Try again, or send less at once.",
                Map.of());
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        long length = request.getContentLengthLong();
        if (length > BYTES) {
            ProblemResponses.write(problem(), mapper, response);
        } else if (length < 0 && request.getHeader("Transfer-Encoding") != null) {
            var limited = new Limited(request, room);
            try {
                chain.doFilter(limited, response);
            } finally {
                limited.release();
            }
        } else if (length <= SMALL) {
            chain.doFilter(request, response);
        } else if (room.enter(ClientConnection.of(request), (int) length)) {
            try {
                chain.doFilter(request, response);
            } finally {
                room.leave(ClientConnection.of(request), (int) length);
            }
        } else {
            ProblemResponses.write(noRoom(), mapper, response);
        }
    }

    private static final class Limited extends HttpServletRequestWrapper {

        private final ClientRoom room;
        private boolean isLarge;

        private Limited(HttpServletRequest request, ClientRoom room) {
            super(request);
            this.room = room;
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            return new Counted(super.getInputStream(), this);
        }

        /** The total length is unknown, so the body counts as the largest. */
        private void becomeLarge() throws BodyMemoryExhaustedException {
            if (!isLarge) {
                if (!room.enter(ClientConnection.of(this), BYTES)) {
                    throw new BodyMemoryExhaustedException();
                }
                isLarge = true;
            }
        }

        private void release() {
            if (isLarge) {
                room.leave(ClientConnection.of(this), BYTES);
            }
        }
    }

    private static final class Counted extends ServletInputStream {

        private final ServletInputStream body;
        private final Limited request;
        private long count;

        private Counted(ServletInputStream body, Limited request) {
            this.body = body;
            this.request = request;
        }

        @Override
        public int read() throws IOException {
            int read = body.read();
            counted(read < 0 ? 0 : 1);
            return read;
        }

        @Override
        public int read(byte[] target, int from, int most) throws IOException {
            int read = body.read(target, from, most);
            counted(Math.max(0, read));
            return read;
        }

        private void counted(int more) throws IOException {
            count += more;
            if (count > BYTES) {
                throw new BodyTooLargeException();
            }
            if (count > SMALL) {
                request.becomeLarge();
            }
        }

        @Override
        public boolean isFinished() {
            return body.isFinished();
        }

        @Override
        public boolean isReady() {
            return body.isReady();
        }

        @Override
        public void setReadListener(ReadListener listener) {
            body.setReadListener(listener);
        }
    }
}
