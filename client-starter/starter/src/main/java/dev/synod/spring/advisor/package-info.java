/**
 * Puts the annotations around a method in their order, as advisors of Spring.
 *
 * <p>Door: {@link SynodAdvisors}. Imports: {@code internal.call}, {@code internal.lock}, {@code internal.leader},
 * {@code internal.job}, {@code internal.event}.
 *
 * <p>Read first: {@link SynodAdvisors}.
 */
@NullMarked
package dev.synod.spring.advisor;

import org.jspecify.annotations.NullMarked;
