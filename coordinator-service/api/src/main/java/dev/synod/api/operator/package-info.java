/**
 * The part of the REST API that operators use. A server serves it, and so does an application with the dashboard.
 *
 * <p>Door: {@link OperatorRoute}. Imports: {@code dev.synod.api}.
 *
 * <p>Read first: {@link OperatorRoute}.
 */
@NullMarked
package dev.synod.api.operator;

import org.jspecify.annotations.NullMarked;
