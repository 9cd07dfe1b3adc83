package dev.synod.server.rest.http;

import dev.synod.service.InvalidRequestException;
import java.util.List;
import java.util.Optional;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/** The media types of the API. */
public final class MediaTypes {

    public static final String JSON = MediaType.APPLICATION_JSON_VALUE;
    public static final String EVENTS = MediaType.TEXT_EVENT_STREAM_VALUE;

    public static final String CLOUD_EVENT = "application/cloudevents+json";
    public static final String CLOUD_EVENTS = "application/cloudevents-batch+json";
    public static final String TEXT = MediaType.TEXT_PLAIN_VALUE;

    private MediaTypes() {}

    /** The type of a request's body; empty if it names none, or has a wildcard. */
    public static Optional<MediaType> ofBody(RestRequest request) {
        try {
            return Optional.ofNullable(request.head().headers().getContentType()).filter(MediaType::isConcrete);
        } catch (InvalidMediaTypeException malformed) {
            throw InvalidRequestException.because("Content-Type", "must be a media type, such as application/json");
        }
    }

    /** The types in the header {@code Accept}; none if it is missing. */
    public static List<MediaType> accepted(RestRequest request) {
        try {
            return request.head().headers().getAccept();
        } catch (InvalidMediaTypeException malformed) {
            throw InvalidRequestException.because("Accept", "must be a list of media types");
        }
    }
}
