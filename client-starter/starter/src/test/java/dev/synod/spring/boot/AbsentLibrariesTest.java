package dev.synod.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Does an application work that lacks a library which this module was compiled with? Each runs with a class path as
 * Maven makes it, so that what is absent is so for all that is there. The pom says which libraries there are to lack.
 */
@Timeout(120)
class AbsentLibrariesTest {

    private static final ApplicationClassPath CLASS_PATH = new ApplicationClassPath();

    static Set<String> optional() {
        return CLASS_PATH.optional();
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("optional")
    void itLeadsAndLocksWithout(String library) throws Exception {
        var others = new ArrayList<>(CLASS_PATH.optionalWithout(library));
        others.add("h2"); // with JDBC comes a database, or the application does not start

        assertLeadsAndLocks(CLASS_PATH.with(others), Set.of(library));
    }

    @Test
    void itLeadsAndLocksWithoutAny() throws Exception {
        assertThat(optional()).contains("reactor-core", "shedlock-core", "spring-boot-starter-jdbc");

        assertLeadsAndLocks(CLASS_PATH.with(Set.of()), optional());
    }

    /** Spring Boot chooses the application's HTTP client and its JSON mapper by what is on the class path. */
    @Test
    void theStarterBringsNothingOfTheWeb() {
        assertThat(CLASS_PATH.with(Set.of()))
                .map(AbsentLibrariesTest::artifact)
                .contains("spring-boot")
                .doesNotContain("spring-web", "spring-boot-jackson", "httpclient5", "jetty-client", "reactor-netty");
    }

    private static void assertLeadsAndLocks(List<Path> classPath, Set<String> absent) throws Exception {
        assertThat(classPath).noneMatch(jar -> absent.contains(artifact(jar)));
        assertThat(run(classPath))
                .isEqualTo("null, led, locked: stands in reports, acquired ledger, released ledger");
    }

    private static String artifact(Path jar) {
        return ApplicationClassPath.name(
                jar.toString().replace(File.separatorChar, '.'),
                jar.getFileName().toString().replaceFirst("-\\d.*", ""));
    }

    private static Object run(List<Path> classPath) throws Exception {
        var thread = Thread.currentThread();
        var outer = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(urls(classPath), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            var application = loader.loadClass(SmallApplication.class.getName()).getConstructor().newInstance();
            var said = ((Supplier<?>) application).get();
            awaitClients(loader);
            return said;
        } finally {
            thread.setContextClassLoader(outer);
        }
    }

    /** They end a little after the application, and need its classes until then. */
    private static void awaitClients(ClassLoader loader) throws InterruptedException {
        for (var thread : Thread.getAllStackTraces().keySet()) {
            if (loader.equals(thread.getContextClassLoader()) && thread.getName().startsWith("synod-client")) {
                thread.join();
            }
        }
    }

    private static URL[] urls(List<Path> classPath) throws MalformedURLException {
        var urls = new ArrayList<URL>();
        for (var jar : classPath) {
            urls.add(jar.toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }
}
