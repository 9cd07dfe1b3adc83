package dev.synod.server.cli.http;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.client.internal.http.HttpConnection.Answer;
import dev.synod.client.internal.http.HttpConnection.Request;
import java.io.IOException;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Logs in to the dashboard of an application, as a browser would: by HTTP Basic, with the application's cookies, and
 * with its CSRF token for each change.
 */
final class ApplicationLogin {

    /** Without a user. An application may also take a bearer token, or have no login. */
    static final ApplicationLogin NONE = new ApplicationLogin(Optional.empty());

    private final Optional<String> authorization;

    private ApplicationLogin(Optional<String> authorization) {
        this.authorization = authorization;
    }

    static ApplicationLogin basic(String user, String password) {
        var secret = Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
        return new ApplicationLogin(Optional.of("Basic " + secret));
    }

    /** Sends one request to an instance. */
    interface Exchange {

        Answer send(Request request) throws IOException;
    }

    /** What comes before {@code /v1} in an address, as people copy it from a browser; empty for a server's. */
    static String pathOf(URI url) {
        return url.getRawPath().replaceFirst("/+$", "");
    }

    /** Sends a request below a path. */
    Answer send(String path, Request request, Exchange exchange) throws IOException {
        if (path.isEmpty()) { // a server, which must not get the application's password
            return exchange.send(request);
        }
        var headers = new HashMap<>(request.headers());
        authorization.ifPresent(basic -> headers.putIfAbsent("Authorization", basic));
        var target = new StringBuilder(path).append(request.path());
        headers.put("X-Requested-With", "XMLHttpRequest"); // also so that a login answers 401, and not with its page
        if (!request.method().equals("GET")) {
            var caller = exchange.send(new Request("GET", path + "/caller", headers, ""));
            caller.header("set-cookie").map(ApplicationLogin::cookies).ifPresent(all -> headers.put("Cookie", all));
            var csrf = new HttpReply(caller.status(), caller.text()).json().path("csrf");
            csrf.path("headers").forEachEntry((name, value) -> headers.put(name, value.asString()));
            csrf.path("query").forEachEntry((name, value) -> target.append(target.indexOf("?") < 0 ? '?' : '&')
                    .append(name)
                    .append('=')
                    .append(URLEncoder.encode(value.asString(), StandardCharsets.UTF_8)));
        }
        return explained(exchange.send(new Request(request.method(), target.toString(), headers, request.json())));
    }

    /** The last value of each cookie: a login may clear one, and then set it. */
    private static String cookies(String lines) {
        var byName = new LinkedHashMap<String, String>();
        lines.lines()
                .flatMap(line -> HttpCookie.parse(line).stream())
                .forEach(cookie -> byName.put(cookie.getName(), cookie.getName() + "=" + cookie.getValue()));
        return String.join("; ", byName.values());
    }

    /** Says what an answer of the application's security means. */
    private static Answer explained(Answer answer) {
        if (new HttpReply(answer.status(), answer.text()).problem().isPresent()) {
            return answer;
        }
        return switch (answer.status()) {
            case 302, 401 -> refusal("The application has not accepted the login. Give --user, and the password in"
                    + " SYNOD_PASSWORD; that needs HTTP Basic. For a bearer token, set SYNOD_TOKEN.");
            case 403 -> refusal("The application's security does not allow this user that request.");
            default -> answer;
        };
    }

    private static Answer refusal(String detail) {
        var reply = HttpReply.of(Problem.of(ProblemType.FORBIDDEN, detail, Map.of()));
        return new Answer(reply.status(), Map.of(), reply.body().getBytes(StandardCharsets.UTF_8));
    }
}
