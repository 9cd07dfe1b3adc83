package dev.synod.server.rest;

import java.util.List;
import org.springframework.web.reactive.result.method.RequestMappingInfo;
import org.springframework.web.util.pattern.PathPattern;

/** Reads what Spring Web has found in the controllers. */
final class Mappings {

    private Mappings() {}

    static List<String> paths(RequestMappingInfo mapping) {
        return mapping.getPatternsCondition().getPatterns().stream().map(PathPattern::getPatternString).toList();
    }
}
