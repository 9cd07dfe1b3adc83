/**
 * What Synod does in an application context that Spring's TestContext framework has loaded.
 *
 * <p>Door: {@link TestedContext}. Imports: {@code aop}, {@code fence}, and spring-test, which only a test loads.
 *
 * <p>Read first: {@link TestHooks}, then {@link CachedContexts}.
 */
@NullMarked
package dev.synod.spring.internal.testcontext;

import org.jspecify.annotations.NullMarked;
