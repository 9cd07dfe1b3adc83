# Defaults of an instance. The defaults of synod.* are in SynodServerProperties. Settings of Spring MVC and Tomcat that
# the API needs are in rest.properties.
server:
  port: 7171
  address: 127.0.0.1
  shutdown: graceful
  forward-headers-strategy: none # in Kubernetes, any pod could otherwise choose its address in the audit log
  max-http-request-header-size: 16KB # room for a causal context of 2 KiB and a token; HeapLimits depends on it
  tomcat:
    max-connections: 16384 # each stream and long poll needs one; HeapLimits may lower this
    accept-count: 1024
    connection-timeout: 10s
    keep-alive-timeout: 75s
    max-keep-alive-requests: -1 # a new connection costs more than a request
    mbeanregistry.enabled: false

spring:
  application.name: synod
  threads.virtual.enabled: true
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
    - org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration
    - org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration
    - org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration
    - org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration
    - org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration
    - org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration
    - org.springframework.boot.security.oauth2.server.resource.autoconfigure.web.OAuth2ResourceServerWebSecurityAutoConfiguration
    - org.springframework.boot.servlet.autoconfigure.MultipartAutoConfiguration
    - org.springframework.boot.tomcat.autoconfigure.metrics.TomcatMetricsAutoConfiguration
    # Its filter would observe every request, which is expensive.
    - org.springframework.boot.webmvc.autoconfigure.WebMvcObservationAutoConfiguration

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
  pattern.console: '%d{yyyy-MM-dd''T''HH:mm:ss.SSSXXX} %-5level %replace(%logger ){''^dev\.synod\..* $'',''''}%m%n%wEx'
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
    org.apache.catalina.loader.WebappClassLoaderBase: error # it warns of the threads that then still run
    org.springframework.boot.tomcat.servlet.DeferredServletContainerInitializers: off
    org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext: error
    org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext: error
    org.springframework.web.servlet.PageNotFound: error # the client gets a problem response
    org.springframework.boot.webmvc.autoconfigure.WelcomePageHandlerMapping: error # it warns of each malformed Accept
    org.apache.tomcat.util.net.SSLUtilBase: error # it warns about optional client certificates
    org.apache.tomcat.util.net.TLSClientHelloExtractor: error # any client can make it warn, with a large hello
