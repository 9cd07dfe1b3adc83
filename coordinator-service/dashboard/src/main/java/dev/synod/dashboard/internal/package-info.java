/**
 * The files of the dashboard, as a server and an application send them.
 *
 * <p>Door: {@link DashboardFiles}. Imports: Spring Web.
 *
 * <p>Read first: {@link DashboardFiles}.
 */
@NullMarked
package dev.synod.dashboard.internal;

import org.jspecify.annotations.NullMarked;
