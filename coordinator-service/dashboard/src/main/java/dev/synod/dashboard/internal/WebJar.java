package dev.synod.dashboard.internal;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/** A library for browsers that is a dependency of this module. The paths of its files contain its version. */
public record WebJar(String group, String name) {

    /** Returns the folder of the library's files on the class path, which ends in a slash. */
    public String folder() {
        try {
            var properties = PropertiesLoaderUtils.loadProperties(
                    new ClassPathResource(
                            "META-INF/maven/" + group + "/" + name + "/pom.properties", WebJar.class.getClassLoader()));
            return "META-INF/resources/webjars/" + name + "/" + properties.getProperty("version") + "/";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
