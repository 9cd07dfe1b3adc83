/**
 * A web application with one locked method. The benchmark times its start.
 *
 * <p>Door: {@link TimedShop}. Imports: the starter's annotations, Spring.
 *
 * <p>Read first: {@link TimedShop}.
 */
@NullMarked
package dev.synod.bench.shop;

import org.jspecify.annotations.NullMarked;
