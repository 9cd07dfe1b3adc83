# Rewrites the poms and the tests for Spring Boot 3.5. scripts/matrix uses it on a copy.

# Artifacts that 3.5 lacks.
s:>spring-boot-flyway<:>spring-boot<:
s:>spring-boot-jdbc<:>spring-boot-autoconfigure<:
s:>spring-boot-jdbc-test<:>spring-boot-test-autoconfigure<:
s:>spring-boot-starter-restclient<:>spring-boot-starter-json<:
s:>spring-boot-starter-micrometer-metrics<:>spring-boot-starter-actuator<:
s:>spring-boot-starter-webmvc<:>spring-boot-starter-web<:
s:>spring-boot-health<:>spring-boot-actuator<:
s:>spring-boot-webclient<:>spring-boot<:
s:>spring-boot-kafka</artifactId>:>spring-boot-autoconfigure</artifactId></dependency><dependency><groupId>org.springframework.kafka</groupId><artifactId>spring-kafka</artifactId>:
# Those that became a part of Spring Boot itself cannot be absent.
s/with(Set.of()), optional())/with(Set.of()), Set.of("reactor-core", "shedlock-core", "spring-jdbc"))/

# Classes that have moved.
s/boot\.health\.actuate\.endpoint\./boot.actuate.health./
s/boot\.health\.autoconfigure\.[a-z.]*/boot.actuate.autoconfigure.health./
s/boot\.health\.\(contributor\|registry\)\./boot.actuate.health./
s/HealthContributorRegistryAutoConfiguration/HealthEndpointAutoConfiguration/
s/boot\.hibernate\.autoconfigure\./boot.autoconfigure.orm.jpa./
s/boot\.http\.codec\.autoconfigure\./boot.autoconfigure.http.codec./
s/boot\.http\.converter\.autoconfigure\./boot.autoconfigure.http./
s/boot\.\(jackson\|jdbc\|kafka\|transaction\)\.autoconfigure\./boot.autoconfigure.\1./
s/boot\.jdbc\.test\.autoconfigure\./boot.test.autoconfigure.jdbc./
s/boot\.micrometer\.\(metrics\|observation\)\.autoconfigure\./boot.actuate.autoconfigure.\1./
s/boot\.persistence\.autoconfigure\./boot.autoconfigure.domain./
s/boot\.restclient\.autoconfigure\./boot.autoconfigure.web.client./
s/boot\.restclient\./boot.web.client./
s/boot\.webclient\./boot.web.reactive.function.client./
s/PhysicalNamingStrategySnakeCaseImpl/CamelCaseToUnderscoresNamingStrategy/
s/LockRegistry<[?A-Za-z]*>/LockRegistry/
s/\bSynodLockRegistry\b/UntypedLockRegistry/g
s/\(onMethod\|onConstructor\)Invocation(/\1(/
s/context\(::\|\.\)pause\b/context\1stop/
s/context\(::\|\.\)restart\b/context\1start/
s/resilience\.annotation\.Retryable/retry.annotation.Retryable/
s/sendRedirect(\(".*"\), 303)/sendRedirect(\1)/

# Spring 7 defines a shared EntityManager by itself.
/AutoConfigurations\.of(/s/HibernateJpaAutoConfiguration\.class/&, org.springframework.data.jpa.repository.support.EntityManagerBeanDefinitionRegistrarPostProcessor.class/

# Hikari 6 has no provider of credentials.
/HikariCredentialsProvider\|setCredentialsProvider/d
s/{"provider", "subclass"/{"subclass"/

# Tests of what only Spring 7 has: its own retries, and locks with a time to live. Then of Spring Boot 4's modules
# and its Jackson 3.
/^import .*\(\.resilience\.\|locks\.DistributedLock\)\|@EnableResilientMethods\|@Retryable(delay/d
/void \(aRunCannotBeRetried\|renewingStartsTheTimeToLiveAgain\|aTimeToLiveEndsBothLocks\)(/,/^    }/b skip
/void \(aLibraryMayBeAbsent\|oneWithJackson2KeepsIt\|aListenerReadsWhatItsApplicationWrites\)(/,/^    }/b skip
b
:skip
/^    void /s/{$/{ org.junit.jupiter.api.Assumptions.abort("needs Spring Boot 4");/
/^        /d
