package dev.synod.server.security;

import java.nio.file.Path;
import java.util.Optional;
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
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.web.client.RestTemplate;

/** What authenticates the callers of the API, if a callers file is set. */
@Import(OAuth2ResourceServerAutoConfiguration.class)
class ApiSecurity {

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
}
