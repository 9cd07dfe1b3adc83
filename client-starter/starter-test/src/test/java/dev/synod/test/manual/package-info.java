/**
 * The examples of the manual, as one application. Each block of Java in a page is a part of a file here.
 *
 * <p>Door: {@link Bank}. Imports: Spring, Spring Integration, Reactor, the starter.
 *
 * <p>Read first: {@link ExamplesTest}.
 */
@NullMarked
package dev.synod.test.manual;

import org.jspecify.annotations.NullMarked;
