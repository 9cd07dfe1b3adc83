/**
 * Puts the annotations around a method in their order, as advisors of Spring.
 *
 * <p>Door: {@link SynodAdvisors}. Imports: {@code spring.aop}, {@code spring.lock}, {@code spring.leader},
 * {@code spring.job}, {@code spring.event}.
 *
 * <p>Read first: {@link SynodAdvisors}.
 */
@NullMarked
package dev.synod.spring.advisor;

import org.jspecify.annotations.NullMarked;
