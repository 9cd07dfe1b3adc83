/**
 * Brings the entities that an entity manager has loaded up to date, and keeps them attached.
 *
 * <p>Door: {@link EntityManagers}. Imports: Spring's JPA; Hibernate, which may be absent.
 *
 * <p>Read first: {@link EntityRefresh}, then {@link LoadedEntity}.
 */
@NullMarked
package dev.synod.spring.internal.jpa;

import org.jspecify.annotations.NullMarked;
