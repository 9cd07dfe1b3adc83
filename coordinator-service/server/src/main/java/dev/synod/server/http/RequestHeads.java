package dev.synod.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.server.rest.http.HttpProblems;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.service.InvalidRequestException;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.support.Netty4HeadersAdapter;
import org.springframework.web.util.UriUtils;

/** Turns what Netty has decoded into an {@link RestRequest.Head}, and refuses what this server does not support. */
public final class RequestHeads {

    /** Underscores are allowed, because the names of container services often have them. */
    private static final Pattern HOST = Pattern.compile("([\\w.-]*+|\\[[0-9a-fA-F:.]++])(?::[0-9]{0,5})?");

    private static final int MOST_PARAMETERS = 1_024;

    private RequestHeads() {}

    /** Stands for a header whose rest will never come. */
    static HttpRequest unfinished() {
        var head = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
        head.setDecoderResult(DecoderResult.failure(new PrematureChannelClosureException()));
        return head;
    }

    /** @throws InvalidRequestException if the request is malformed */
    static RestRequest.Head of(HttpRequest request) {
        refuseUnsupported(request);
        var target = target(request.uri());
        var hosts = request.headers().getAll(HttpHeaderNames.HOST);
        var host = HOST.matcher(request.uri().startsWith("/")
                ? String.join(",", hosts)
                : Objects.toString(target.getRawAuthority(), "/"));
        if (!host.matches() || (hosts.isEmpty() && request.protocolVersion().minorVersion() > 0)) {
            throw refused(400);
        }
        return head(request.method().name(), target, host.group(1), headers(request));
    }

    /** A command in a request, without its body. If its path is malformed, it has that refusal. */
    public static RestRequest commandOf(RestRequest whole, String method, String path, HttpHeaders headers) {
        try {
            if (!path.startsWith("/")) {
                throw InvalidRequestException.because("path", "must begin with /v1/");
            }
            return whole.command(head(method, target(path), whole.head().host(), headers));
        } catch (InvalidRequestException malformed) {
            var refused = whole.command(ofMalformed(method, path, headers));
            refused.refuse(malformed.problem());
            return refused;
        }
    }

    private static RestRequest.Head head(String method, URI target, String host, HttpHeaders headers) {
        return new RestRequest.Head(
                method,
                target.getRawPath(),
                Objects.toString(target.getRawQuery(), ""),
                segments(target.getRawPath()),
                target.getRawQuery() == null ? Map.of() : parameters(target),
                host,
                headers);
    }

    /** As much of a malformed request as the audit log and the meters need. */
    static RestRequest.Head ofMalformed(HttpRequest request) {
        return ofMalformed(request.method().name(), request.uri(), headers(request));
    }

    private static RestRequest.Head ofMalformed(String method, String target, HttpHeaders headers) {
        var path = target.split("\\?", 2)[0];
        var segments = Stream.of(path.split("(;[^/]*)?/", -1)).dropWhile(part -> part.matches("\\.*")).toList();
        return new RestRequest.Head(method, path, "", segments, Map.of(), "", headers);
    }

    private static HttpHeaders headers(HttpRequest request) {
        return new HttpHeaders(new Netty4HeadersAdapter(request.headers()));
    }

    private static void refuseUnsupported(HttpRequest request) {
        var failure = request.decoderResult().cause();
        var headers = request.headers();
        if (failure instanceof TooLongHttpLineException) {
            throw refused(414);
        } else if (failure instanceof TooLongHttpHeaderException) {
            throw refused(431);
        } else if (headers.contains(HttpHeaderNames.TRANSFER_ENCODING)
                && !String.join(",", headers.getAll(HttpHeaderNames.TRANSFER_ENCODING)).equalsIgnoreCase("chunked")) {
            throw refused(501);
        } else if (failure != null) {
            throw refused(400);
        } else if (!request.protocolVersion().equals(HttpVersion.HTTP_1_1)
                && !request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            throw refused(505);
        } else if (headers.contains(HttpHeaderNames.EXPECT) && !HttpUtil.is100ContinueExpected(request)) {
            throw refused(417);
        }
    }

    /** Without an authority before it, a path that begins with two slashes would lose its first segment. */
    private static URI target(String text) {
        try {
            var target = new URI(text.startsWith("/") ? "http://synod" + text : text);
            if (target.getRawPath() == null || target.getRawFragment() != null || !isAscii(text)) {
                throw refused(400);
            }
            return target;
        } catch (URISyntaxException malformed) {
            throw refused(400);
        }
    }

    private static boolean isAscii(String text) {
        return US_ASCII.newEncoder().canEncode(text);
    }

    private static List<String> segments(String path) {
        if (path.indexOf(';') >= 0) {
            // Spring would read "a;b" as "a".
            throw InvalidRequestException.because("path", "must not have a \";\"");
        }
        var segments = path.split("/", -1);
        for (int at = 0; at < segments.length; at++) {
            segments[at] = UriUtils.decode(segments[at], UTF_8);
            if (segments[at].indexOf('/') >= 0 || segments[at].indexOf('\\') >= 0) {
                // A proxy that decodes it would take the request for one of another endpoint.
                throw InvalidRequestException.because("path", "must not have an encoded slash (%2F or %5C): a name "
                        + "has only the characters A-Z a-z 0-9 . _ : - and begins with a letter or digit");
            }
            if (segments[at].equals(".") || segments[at].equals("..") || hasControl(segments[at])) {
                throw InvalidRequestException.because("path", "must have no control character, and no name . or ..");
            }
        }
        return Arrays.asList(segments).subList(1, segments.length);
    }

    private static boolean hasControl(String segment) {
        for (int at = 0; at < segment.length(); at++) {
            if (Character.isISOControl(segment.charAt(at))) {
                return true;
            }
        }
        return false;
    }

    /** Netty would replace what is not UTF-8, so it only decodes the bytes. */
    private static Map<String, List<String>> parameters(URI target) {
        var parameters = new LinkedHashMap<String, List<String>>();
        new QueryStringDecoder(target, ISO_8859_1, MOST_PARAMETERS, true)
                .parameters()
                .forEach((name, values) ->
                        parameters.put(text(name), values.stream().map(RequestHeads::text).toList()));
        return parameters;
    }

    private static String text(String bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.getBytes(ISO_8859_1))).toString();
        } catch (CharacterCodingException malformed) {
            throw InvalidRequestException.because("query", "must be names and values in UTF-8, percent-encoded");
        }
    }

    private static InvalidRequestException refused(int status) {
        return new InvalidRequestException(HttpProblems.byStatus(status));
    }
}
