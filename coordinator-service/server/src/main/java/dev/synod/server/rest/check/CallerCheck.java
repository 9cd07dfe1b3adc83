package dev.synod.server.rest.check;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.ProblemResponses;
import dev.synod.server.rest.http.RequestCheck;
import dev.synod.server.rest.http.RestRequest;
import dev.synod.server.rest.http.RestResponse;
import dev.synod.server.security.Authenticated;
import dev.synod.server.security.CallerAuthentication;
import dev.synod.server.security.CallerCertificates;
import dev.synod.server.security.IssuerUnavailableException;
import dev.synod.service.InvalidRequestException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.util.StringUtils;

/** Lets only known callers use the API. If a request has a token, its certificate does not count. */
final class CallerCheck implements RequestCheck {

    /** Source: RFC 6750, section 2.1. */
    private static final Pattern TOKEN = Pattern.compile("[\\w.~+/-]++=*+");

    private static final String BEARER = "Bearer ";
    private static final String UNKNOWN = "These credentials are unknown.";

    private final CallerAuthentication callers;

    CallerCheck(CallerAuthentication callers) {
        this.callers = callers;
    }

    @Override
    public Verdict check(RestRequest request, RestResponse response) {
        var token = token(request);
        if (!request.isOfApi() || (token.isEmpty() && request.isOfOpenApi())) {
            return Verdict.PASSED;
        }
        var known = token.isPresent() ? callers.authenticateAtOnce(token.get()) : Optional.<Authenticated>empty();
        if (known.isEmpty() && token.isPresent() && !request.mayWait()) {
            return Verdict.NEEDS_THREAD; // perhaps a JWT, whose issuer has the keys
        }
        request.setSender(known.or(() -> token.map(secret -> byToken(secret, response)))
                .orElseGet(() -> byCertificate(request, response)));
        return Verdict.PASSED;
    }

    /** A malformed token is an empty one, which no caller has. */
    private static Optional<String> token(RestRequest request) {
        var header = request.header("Authorization");
        if (header == null || !StringUtils.startsWithIgnoreCase(header, BEARER.strip())) {
            return Optional.empty();
        }
        var token = StringUtils.startsWithIgnoreCase(header, BEARER) ? header.substring(BEARER.length()) : "";
        return Optional.of(TOKEN.matcher(token).matches() ? token : "");
    }

    private Authenticated byToken(String secret, RestResponse response) {
        try {
            return callers.authenticate(secret);
        } catch (IssuerUnavailableException noKeys) {
            throw refused(
                    ProblemType.OVERLOADED,
                    "The keys of this token's issuer are not available now, so nothing was done. Try again.");
        } catch (AuthenticationException invalid) {
            response.setHeader("WWW-Authenticate", ProblemResponses.CHALLENGE + ", error=\"invalid_token\"");
            throw refused(
                    ProblemType.UNAUTHENTICATED,
                    invalid instanceof CredentialsExpiredException ? "These credentials have expired." : UNKNOWN);
        }
    }

    private Authenticated byCertificate(RestRequest request, RestResponse response) {
        try {
            return callers.authenticate(request.client().certificates());
        } catch (CallerCertificates.NoLongerValidException old) {
            response.setHeader("Connection", "close");
            throw refused(
                    ProblemType.UNAUTHENTICATED,
                    "This certificate has expired, or its authority is no longer trusted. Connect again with a new"
                            + " one.");
        } catch (AuthenticationException unknown) {
            throw refused(
                    ProblemType.UNAUTHENTICATED, "This request needs a bearer token or a known client certificate.");
        }
    }

    private static InvalidRequestException refused(ProblemType type, String detail) {
        return new InvalidRequestException(Problem.of(type, detail, Map.of()));
    }

    @Override
    public boolean knowsSender(RestRequest request) {
        try {
            var token = token(request);
            if (token.isPresent()) {
                return callers.isKnown(token.get(), Instant.now());
            }
            var _ = callers.authenticate(request.client().certificates());
            return true;
        } catch (AuthenticationException unknown) {
            return false;
        }
    }

    /** Tells browsers not to sniff, store or frame what a caller may read. */
    @Override
    public void answering(RestRequest request, RestResponse response) {
        if (!request.isOfApi()) {
            return;
        }
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("X-XSS-Protection", "0");
        response.setHeader("X-Frame-Options", "DENY");
        if (response.header("Cache-Control") == null) {
            response.setHeader("Cache-Control", "no-store");
        }
        if (request.client().tls().isPresent()) {
            response.setHeader("Strict-Transport-Security", "max-age=31536000 ; includeSubDomains");
        }
    }
}
