/**
 * The API's records and the data of events as JSON, by Jackson's parser alone. The mapper of Jackson 3 needs newer
 * annotations than most releases of Spring Boot 3.5 give an application.
 *
 * <p>Door: {@link PlainJson}, {@link ApiRecords}. Imports: {@code api}, Jackson.
 *
 * <p>Read first: {@link PlainJson}.
 */
@NullMarked
package dev.synod.client.internal.json;

import org.jspecify.annotations.NullMarked;
