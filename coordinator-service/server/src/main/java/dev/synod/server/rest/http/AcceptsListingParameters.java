package dev.synod.server.rest.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The parameters of an endpoint that lists things by their names, page by page. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@AcceptsParameters({
    ApiParameter.PREFIX,
    ApiParameter.SEARCH,
    ApiParameter.SORT,
    ApiParameter.LIMIT,
    ApiParameter.AFTER,
    ApiParameter.CONSISTENCY
})
@LargeRead
public @interface AcceptsListingParameters {}
