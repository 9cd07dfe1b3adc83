/**
 * Stops the start of an application if an annotation would not do what it says.
 *
 * <p>Door: {@link AnnotationValidator}. Imports: {@code spring.advisor}, {@code internal.call}, {@code internal.job}.
 *
 * <p>Read first: {@link AnnotationValidator}, {@link SelfInvocationCheck}.
 */
@NullMarked
package dev.synod.spring.internal.check;

import org.jspecify.annotations.NullMarked;
