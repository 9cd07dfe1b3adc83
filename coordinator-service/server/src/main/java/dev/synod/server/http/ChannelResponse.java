package dev.synod.server.http;

import static org.springframework.http.HttpHeaders.CONTENT_LENGTH;

import dev.synod.server.rest.http.RestResponse;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeadersFactory;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Date;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An answer on its way to Netty's encoder. A small one is sent when it is complete. A thread sends a larger one in
 * parts, and waits until the kernel has taken the part before.
 */
final class ChannelResponse implements RestResponse {

    private static final int PART = 32 << 10;

    /** The text of the header {@code Date} for one second. */
    private record Second(long number, AsciiString text) {}

    private static final AtomicReference<Second> DATE = new AtomicReference<>(new Second(0, AsciiString.EMPTY_STRING));

    private final Channel channel;
    private final HttpRequest request;
    private final BooleanSupplier mustBeLast;
    private final HttpHeaders headers = DefaultHttpHeadersFactory.headersFactory().newHeaders();
    private final Body body = new Body();
    private Runnable beforeSending = () -> {};
    private int status = 200;
    private boolean isSent;
    private boolean isLast;
    private volatile @Nullable ChannelFuture sending;
    private volatile long sendingSince;

    /** @param mustBeLast whether the connection cannot go on after this answer */
    ChannelResponse(Channel channel, HttpRequest request, BooleanSupplier mustBeLast) {
        this.channel = channel;
        this.request = request;
        this.mustBeLast = mustBeLast;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public void setStatus(int code) {
        status = code;
    }

    @Override
    public @Nullable String header(String name) {
        return headers.get(name);
    }

    @Override
    public void setHeader(String name, String value) {
        headers.set(name, value);
    }

    @Override
    public OutputStream body() {
        return body;
    }

    @Override
    public void flush() throws IOException {
        awaitSent();
        if (!isSent) {
            var head = head(new DefaultHttpResponse(HttpVersion.HTTP_1_1, status(status), headers), false);
            var _ = channel.write(head);
        }
        var _ = send(new DefaultHttpContent(body.take()));
    }

    @Override
    public void beforeSending(Runnable work) {
        beforeSending = work;
    }

    @Override
    public boolean reset() {
        if (!isSent) {
            headers.clear();
            body.size = 0;
        }
        return !isSent;
    }

    @Override
    public void abort() {
        var _ = channel.close();
    }

    void sendContinue() {
        var _ = channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Sends what is left, and does not wait. */
    ChannelFuture end() {
        if (isSent) {
            return send(new DefaultLastHttpContent(body.take()));
        }
        if (status != 204 && status != 304 && !headers.contains(CONTENT_LENGTH)) {
            headers.setInt(CONTENT_LENGTH, body.size);
        }
        var whole = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status(status), body.take(), headers, EmptyHttpHeaders.INSTANCE);
        return send(head(whole, true));
    }

    private static HttpResponseStatus status(int code) {
        return HttpResponseStatus.valueOf(code);
    }

    /**
     * After a 503, the connection ends. Behind an address that several nodes share, the client's next connection may
     * then reach a better one.
     */
    private HttpResponse head(HttpResponse head, boolean isWhole) {
        isSent = true;
        beforeSending.run();
        boolean isOld = request.protocolVersion().minorVersion() == 0;
        boolean needsChunks = !isWhole && !headers.contains(CONTENT_LENGTH) && !isOfHead();
        isLast = status == 503
                || (needsChunks && isOld)
                || mustBeLast.getAsBoolean()
                || !HttpUtil.isKeepAlive(request)
                || !HttpUtil.isKeepAlive(head);
        if (needsChunks && !isOld) {
            headers.set("Transfer-Encoding", HttpHeaderValues.CHUNKED);
        }
        if (isLast || isOld) {
            headers.set("Connection", isLast ? HttpHeaderValues.CLOSE : HttpHeaderValues.KEEP_ALIVE);
        }
        headers.set("Date", date());
        return head;
    }

    private boolean isOfHead() {
        return request.method().equals(HttpMethod.HEAD);
    }

    @SuppressWarnings("JavaUtilDate") // Netty's formatter takes no other type
    private static AsciiString date() {
        long millis = System.currentTimeMillis();
        var second = DATE.get();
        if (second.number() != millis / 1_000) {
            second = new Second(millis / 1_000, new AsciiString(DateFormatter.format(new Date(millis))));
            DATE.set(second);
        }
        return second.text();
    }

    private ChannelFuture send(HttpObject part) {
        sendingSince = System.nanoTime();
        var sent = channel.writeAndFlush(part);
        sending = sent;
        return sent;
    }

    /** The wait ends, since the port closes a connection whose client takes nothing. */
    private void awaitSent() throws IOException {
        var before = sending;
        if (!channel.isActive() || (before != null && !before.awaitUninterruptibly().isSuccess())) {
            throw new IOException("the client has gone");
        }
    }

    /** Whether the connection ends after this answer. */
    boolean isLast() {
        return isLast;
    }

    /** Whether the kernel has no room for the newest part. Any thread may call this. */
    boolean isUnread() {
        var part = sending;
        return part != null && !part.isDone();
    }

    boolean isUnreadFor(Duration time, long now) {
        return isUnread() && now - sendingSince > time.toNanos();
    }

    /** Jackson flushes and closes it after each value, which does nothing. */
    private final class Body extends OutputStream {

        private byte[] bytes = {};
        private int size;

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            int most = channel.eventLoop().inEventLoop() ? Integer.MAX_VALUE : PART; // the loop has only small answers
            for (int at = offset, end = offset + length; at < end; ) {
                if (size >= most) {
                    ChannelResponse.this.flush();
                }
                int more = Math.min(end - at, most - size);
                if (size + more > bytes.length) {
                    bytes = Arrays.copyOf(bytes, Math.clamp(4L * size, size + more, most));
                }
                System.arraycopy(from, at, bytes, size, more);
                size += more;
                at += more;
            }
        }

        private ByteBuf take() {
            var taken = Unpooled.wrappedBuffer(bytes, 0, isOfHead() ? 0 : size);
            bytes = new byte[0];
            size = 0;
            return taken;
        }
    }
}
