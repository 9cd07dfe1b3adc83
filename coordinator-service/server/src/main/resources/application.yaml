# Defaults of an instance. The defaults of synod.* are in SynodServerProperties.
server:
  port: 7171
  address: 127.0.0.1
  shutdown: graceful
  max-http-request-header-size: 16KB # room for a causal context of 2 KiB and a token; HeapLimits depends on it

spring:
  application.name: synod
  threads.virtual.enabled: true
  web.resources.add-mappings: false # only OpenApiController serves files
  lifecycle.timeout-per-shutdown-phase: 6s # a stopping instance waits for its requests, which take up to 5 s
  autoconfigure.exclude: # not used; they would slow down the start
    - org.springframework.boot.actuate.autoconfigure.audit.AuditAutoConfiguration
    - org.springframework.boot.actuate.autoconfigure.endpoint.jmx.JmxEndpointAutoConfiguration
    - org.springframework.boot.autoconfigure.admin.SpringApplicationAdminJmxAutoConfiguration
    - org.springframework.boot.autoconfigure.jmx.JmxAutoConfiguration
    - org.springframework.boot.autoconfigure.aop.AopAutoConfiguration
    - org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration
    - org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration
    - org.springframework.boot.health.autoconfigure.application.DiskSpaceHealthContributorAutoConfiguration
    - org.springframework.boot.health.autoconfigure.application.SslHealthContributorAutoConfiguration
    - org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAspectsAutoConfiguration
    - org.springframework.boot.micrometer.metrics.autoconfigure.logging.logback.LogbackMetricsAutoConfiguration
    - org.springframework.boot.micrometer.metrics.autoconfigure.startup.StartupTimeMetricsListenerAutoConfiguration
    - org.springframework.boot.micrometer.metrics.autoconfigure.task.TaskExecutorMetricsAutoConfiguration
    - org.springframework.boot.micrometer.observation.autoconfigure.ScheduledTasksObservationAutoConfiguration
    # With a callers file, ApiSecurity imports those that it needs.
    - org.springframework.boot.security.autoconfigure.ReactiveUserDetailsServiceAutoConfiguration
    - org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration
    - org.springframework.boot.security.autoconfigure.actuate.web.reactive.ReactiveManagementWebSecurityAutoConfiguration
    - org.springframework.boot.security.autoconfigure.web.reactive.ReactiveWebSecurityAutoConfiguration
    - org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration
    - org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.ReactiveOAuth2ResourceServerAutoConfiguration
    - org.springframework.boot.security.oauth2.server.resource.autoconfigure.web.reactive.ReactiveOAuth2ResourceServerWebSecurityAutoConfiguration
    # WebFlux serves only pages and probes. They take no files, and the API answers and counts their failures.
    - org.springframework.boot.webflux.autoconfigure.ReactiveMultipartAutoConfiguration
    - org.springframework.boot.webflux.autoconfigure.WebFluxObservationAutoConfiguration
    - org.springframework.boot.webflux.autoconfigure.WebSessionIdResolverAutoConfiguration
    - org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration

management:
  endpoints:
    access.default: none
    web.exposure.include: health,info,prometheus
  endpoint:
    health:
      access: read-only
      show-details: always
      probes.enabled: true
      validate-group-membership: false # tests of the REST API run without a node
      group:
        liveness.include: livenessState,turning
        readiness.include: readinessState,standing,keeping
        voting.include: readinessState,standing,keeping,vote
    info.access: read-only
    prometheus.access: read-only
  health.defaults.enabled: false # only indicators of this module
  info.env.enabled: false
  metrics.system.diskspace.paths: ${synod.node.data-dir:./synod-data}

logging:
  # Lines of Synod have the form key=value and no logger name. Lines of other libraries name their logger.
  # An exception may quote a caller. So each line of it is indented, and has no character that a terminal obeys.
  pattern.console: '%d{yyyy-MM-dd''T''HH:mm:ss.SSSXXX} %-5level %replace(%logger ){''^dev\.synod\..* $'',''''}%m%n%replace(%replace(%wEx){''(?m)^(?=\S)'',''  ''}){''[\p{Cc}\p{Cf}&&[^\t\n]]'',''?''}'
  level:
    root: warn
    dev.synod: info
    # Synod itself reports a failing database in one line.
    org.hibernate.orm.jdbc.error: off
    org.springframework.transaction.support: off
    org.flywaydb.core.internal.database.base.Database: error # it warns about the embedded database's version
    # Synod itself reports a failed start in one line.
    org.springframework.boot.SpringApplication: off
    org.springframework.boot.diagnostics.LoggingFailureAnalysisReporter: off
    org.springframework.boot.web.server.reactive.context: error
