package dev.synod.server.security;

import dev.synod.api.Problem;
import dev.synod.api.ProblemType;
import dev.synod.server.rest.http.ProblemResponses;
import dev.synod.server.security.CallerCertificates.NoLongerValidException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.tomcat.util.net.SSLSupport;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.JwkSetUriJwtDecoderBuilderCustomizer;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.WebServerSslBundle;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.WebAttributes;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.authentication.preauth.x509.X509AuthenticationFilter;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.json.JsonMapper;

/** The security filters and checks of the API, if a callers file is set. */
@EnableWebSecurity
@Import({OAuth2ResourceServerAutoConfiguration.class, BodyAuthorization.class})
class ApiSecurity {

    private static final String API = "/v1/**";

    /** The OpenAPI document is public. */
    private static final String PAGE = "/v1/openapi.json";

    @Bean
    CallersFile callersFile(Environment environment) {
        return CallersFile.open(Path.of(environment.getRequiredProperty(ApiSecurityConfiguration.FILE)));
    }

    @Bean
    CallerCertificates callerCertificates(ServerProperties server, SslBundles bundles) {
        var ssl = Optional.ofNullable(server.getSsl()).filter(it -> it.isEnabled() && it.getClientAuth() != null);
        var certificates =
                new CallerCertificates(ssl.map(it -> TrustedAuthorities.of(WebServerSslBundle.get(it, bundles))));
        ssl.map(Ssl::getBundle)
                .filter(bundles.getBundleNames()::contains)
                .ifPresent(name -> bundles.addBundleUpdateHandler(name, certificates::renew));
        return certificates;
    }

    @Bean
    JwkSetUriJwtDecoderBuilderCustomizer issuerKeys(Environment environment) {
        var requests = IssuerRequests.of(environment);
        return decoder -> {
            decoder.cache(new IssuerKeys(System::nanoTime));
            requests.map(RestTemplate::new).ifPresent(decoder::restOperations);
        };
    }

    /** Also allows the type of access tokens. Source: RFC 9068, section 4. */
    @Bean
    JwtTypeValidator jwtTypes() {
        var types = new JwtTypeValidator("JWT", "at+jwt", "application/at+jwt");
        types.setAllowEmpty(true);
        return types;
    }

    /** Verdicts on JWTs are kept, so a later request would need no proof of the key. Source: RFC 7800, section 3.1. */
    @Bean
    OAuth2TokenValidator<Jwt> unboundJwts() {
        var bound = new OAuth2Error(
                OAuth2ErrorCodes.INVALID_TOKEN, "it is bound to a key (cnf). Use an ordinary bearer token", null);
        return jwt -> jwt.hasClaim("cnf")
                ? OAuth2TokenValidatorResult.failure(bound)
                : OAuth2TokenValidatorResult.success();
    }

    @Bean
    CallerAuthentication callerAuthentication(
            CallersFile file, ObjectProvider<JwtDecoder> decoder, CallerCertificates certificates) {
        return new CallerAuthentication(file, decoder.stream().findFirst(), certificates);
    }

    @Bean
    DirectAuthorization directAuthorization(CallerAuthentication recognizer) {
        return new DirectAuthorization(recognizer);
    }

    @Bean
    SecurityFilterChain knownCallersOnly(HttpSecurity http, CallerAuthentication recognizer, JsonMapper mapper) {
        var unknown = new UnauthenticatedEntryPoint(mapper);
        var certificates = new X509AuthenticationFilter();
        certificates.setPrincipalExtractor(certificate -> certificate);
        certificates.setAuthenticationDetailsSource(request -> request.getAttribute(SSLSupport.CERTIFICATE_KEY));
        certificates.setAuthenticationManager(recognizer);
        // By default, each request would leave an HTTP session in memory for half an hour.
        certificates.setSecurityContextRepository(new RequestAttributeSecurityContextRepository());
        return http.securityMatcher(API)
                .addFilter(certificates)
                .addFilterBefore(new StoredCallerFilter(), AuthorizationFilter.class)
                .oauth2ResourceServer(bearers -> bearers.authenticationManagerResolver(request -> recognizer)
                        .authenticationEntryPoint(unknown))
                .authorizeHttpRequests(requests -> requests.requestMatchers(PAGE)
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .exceptionHandling(failures -> failures.authenticationEntryPoint(unknown))
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                // No CSRF protection: there are no cookies, and a form cannot send the JSON that the API reads.
                .csrf(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .build();
    }

    /** Also for requests that reach no endpoint, so that the audit log names their caller. A meter has its name. */
    private static final class StoredCallerFilter implements Filter {

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            var authentication = SecurityContextHolder.getContext().getAuthentication();
            if (authentication != null) {
                CallerAuthentication.store(authentication, (HttpServletRequest) request);
            }
            chain.doFilter(request, response);
        }
    }

    @Bean
    WebMvcConfigurer admission() {
        return new WebMvcConfigurer() {
            @Override
            public void addInterceptors(InterceptorRegistry registry) {
                // Runs before the interceptors that wait for something.
                registry.addInterceptor(new AuthorizationInterceptor()).addPathPatterns(API).order(-1);
            }
        };
    }

    /** Answers a request that is not authenticated with a problem that says how to authenticate. */
    static final class UnauthenticatedEntryPoint implements AuthenticationEntryPoint {

        private static final String INVALID_TOKEN = ProblemResponses.CHALLENGE + ", error=\"invalid_token\"";

        private final JsonMapper mapper;

        UnauthenticatedEntryPoint(JsonMapper mapper) {
            this.mapper = mapper;
        }

        @Override
        public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException why)
                throws IOException {
            switch (why) {
                case IssuerUnavailableException _ -> ProblemResponses.write(
                        Problem.of(
                                ProblemType.OVERLOADED,
                                "The keys of this token's issuer are not available now, so nothing was done. Try "
                                        + "again.",
                                Map.of()),
                        mapper,
                        response);
                case CredentialsExpiredException _ -> refuse("These credentials have expired.", true, response);
                case BadCredentialsException _, OAuth2AuthenticationException _ ->
                    refuse("These credentials are unknown.", true, response);
                default -> refuseWithoutToken(request, response);
            }
        }

        private void refuseWithoutToken(HttpServletRequest request, HttpServletResponse response) throws IOException {
            if (request.getAttribute(WebAttributes.AUTHENTICATION_EXCEPTION) instanceof NoLongerValidException) {
                response.setHeader(HttpHeaders.CONNECTION, "close");
                refuse("This certificate has expired, or its authority is no longer trusted. Connect again with a new"
                        + " one.", false, response);
            } else {
                refuse("This request needs a bearer token or a known client certificate.", false, response);
            }
        }

        private void refuse(String detail, boolean isInvalid, HttpServletResponse response) throws IOException {
            if (isInvalid) {
                response.setHeader(HttpHeaders.WWW_AUTHENTICATE, INVALID_TOKEN);
            }
            ProblemResponses.write(Problem.of(ProblemType.UNAUTHENTICATED, detail, Map.of()), mapper, response);
        }
    }
}
