/**
 * The webhook that adds sidecars to pods. Kubernetes calls it for each new pod with the right label.
 *
 * <p>Door: {@link WebhookCommand}. Imports: {@code cli.process}, the JDK's own HTTPS server, Jackson, SnakeYAML,
 * picocli.
 *
 * <p>Read first: {@link SidecarPatch}, then {@link AdmissionReview}. The chart defines the sidecar.
 */
@NullMarked
package dev.synod.server.cli.webhook;

import org.jspecify.annotations.NullMarked;
