/**
 * The dashboard as an endpoint of the application's Actuator, in Spring MVC and in WebFlux.
 *
 * <p>Door: {@link SynodDashboardAutoConfiguration}. Imports: {@code internal.operator}, the dashboard's files.
 *
 * <p>Read first: {@link Dashboard}.
 */
@NullMarked
package dev.synod.spring.internal.dashboard;

import org.jspecify.annotations.NullMarked;
