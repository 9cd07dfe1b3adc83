package dev.synod.server.rest.check;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.RestResponse;
import dev.synod.service.InvalidRequestException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Refuses requests that a web page from elsewhere makes a browser on this machine send. For an API that listens on
 * loopback and knows no callers: there, everybody who reaches it may do everything.
 *
 * <p>The owner of a domain can let its name resolve to 127.0.0.1. The browser then takes the API for a part of the
 * page's site, and shows the page its answers. The headers {@code Host} and {@code Origin} reveal the name.
 */
final class LocalHostCheck implements RequestCheck {

    /**
     * Names that nobody can register in the public DNS: those without a dot, such as a container's, and those below
     * {@code localhost} (RFC 6761) and {@code internal} (reserved by ICANN), such as {@code host.docker.internal}.
     * Another single name with a final dot is a top-level domain, which may have a site.
     */
    private static final Pattern LOCAL = Pattern.compile(
            "[^.:\\[\\]]+|((.+\\.)?localhost|.+\\.internal)\\.?|127(\\.[0-9]{1,3}){3}|\\[(::|(0:){7})1\\]");

    private final Set<String> others;

    /** Nearly all requests have the same host. */
    private volatile String lastLocal = "localhost";

    /** @param others more names by which this instance is called, separated by commas; may be empty */
    LocalHostCheck(String others) {
        this.others = Arrays.stream(others.split(",", -1))
                .map(name -> withoutFinalDot(name.strip().toLowerCase(Locale.ROOT)))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Verdict check(RestRequest request, RestResponse response) {
        foreign(request).ifPresent(reason -> {
            throw new InvalidRequestException(Problem.of(
                    ProblemType.FORBIDDEN,
                    "This instance serves only its own machine, and " + reason + ". If you trust that name, add it "
                            + "to the setting synod.security.hosts.",
                    Map.of()));
        });
        return Verdict.PASSED;
    }

    private Optional<String> foreign(RestRequest request) {
        if (!request.head().host().isEmpty() && !isLocal(request.head().host())) { // HTTP/1.0 needs no host
            return Optional.of("the request is for the host " + request.head().host());
        }
        String origin = request.header("Origin");
        return origin == null || isLocal(host(origin))
                ? Optional.empty()
                : Optional.of("the request is from a web page of " + origin);
    }

    private static String host(String origin) {
        try {
            return Optional.ofNullable(UriComponentsBuilder.fromUriString(origin).build().getHost()).orElse("");
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    private boolean isLocal(String host) {
        if (host.equals(lastLocal)) {
            return true;
        }
        boolean isLocal = matches(host);
        if (isLocal) {
            lastLocal = host;
        }
        return isLocal;
    }

    private boolean matches(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return LOCAL.matcher(name).matches() || others.contains(withoutFinalDot(name));
    }

    private static String withoutFinalDot(String name) {
        return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
    }
}
