package dev.synod.spring.boot;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.springframework.util.StringUtils;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * What Maven gives to applications with this starter: of the test's own class path, the jars that the starter needs,
 * and those that some of its optional libraries need. Told by the poms, which Maven keeps beside the jars.
 */
final class ApplicationClassPath {

    /** The starter's, also for tests of other modules. */
    private static final Path OWN = Path.of("..", "starter", "pom.xml").toAbsolutePath().normalize();

    private final Map<Path, Library> jars = new LinkedHashMap<>();

    /**
     * A jar's pom.
     *
     * @param needs without which it does not work
     * @param optional what it can do without
     */
    private record Library(String name, Set<String> needs, Set<String> optional) {}

    ApplicationClassPath() {
        var all = System.getProperty("java.class.path");
        for (var entry : StringUtils.delimitedListToStringArray(all, File.pathSeparator)) {
            var jar = Path.of(entry).toAbsolutePath();
            if (Files.exists(pomOf(jar))) { // an editor adds its own
                jars.put(jar, library(pomOf(jar)));
            }
        }
    }

    /** What an application may have or not, as the starter's pom says. */
    Set<String> optional() {
        return library(OWN).optional();
    }

    /** The starter, this test's classes, and what the starter and these libraries need. */
    List<Path> with(Collection<String> libraries) {
        var needed = needed(Stream.concat(library(OWN).needs().stream(), libraries.stream()).toList());
        return jars.entrySet().stream()
                .filter(jar -> pomOf(jar.getKey()).equals(OWN) || needed.contains(jar.getValue().name()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A library and what it needs, without the classes of its tests. */
    List<Path> of(String library) {
        var needed = needed(List.of(library));
        return jars.entrySet().stream()
                .filter(jar -> needed.contains(jar.getValue().name()))
                .map(Map.Entry::getKey)
                .filter(jar -> !jar.endsWith("test-classes") && !jar.toString().endsWith("-tests.jar"))
                .toList();
    }

    /** The others than this one, as far as they do not need it themselves. */
    Set<String> optionalWithout(String library) {
        var others = new TreeSet<>(optional());
        others.removeIf(other -> needed(List.of(other)).contains(library));
        return others;
    }

    private Set<String> needed(Collection<String> libraries) {
        var reached = new HashSet<String>();
        var open = new ArrayDeque<>(libraries);
        while (!open.isEmpty()) {
            var name = open.remove();
            if (reached.add(name)) {
                jars.values().stream()
                        .filter(library -> library.name().equals(name))
                        .forEach(library -> open.addAll(library.needs()));
            }
        }
        return reached;
    }

    /** Beside a jar of the repository; two above what a module of this build has made. */
    private static Path pomOf(Path jar) {
        var version = jar.resolveSibling("").normalize();
        var name = version.resolveSibling("").normalize().getFileName();
        var published = version.resolve(name + "-" + version.getFileName() + ".pom");
        return Files.exists(published) ? published : version.resolveSibling("pom.xml");
    }

    private static Library library(Path pom) {
        try {
            var document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(pom.toFile());
            return new Library(
                    names(document, "/project/artifactId").iterator().next(),
                    names(document, dependency("not(optional = 'true' or scope = 'test' or scope = 'provided')")),
                    names(document, dependency("optional = 'true'")));
        } catch (IOException | SAXException | ParserConfigurationException | XPathExpressionException unreadable) {
            throw new IllegalStateException("no pom tells what " + pom + " needs", unreadable);
        }
    }

    /** Jackson 2 and 3 have artifacts of the same names. */
    static String name(String group, String artifact) {
        return group.contains("com.fasterxml.jackson.core") ? "fasterxml-" + artifact : artifact;
    }

    private static String dependency(String which) {
        return "/project/dependencies/dependency[" + which + "]/artifactId";
    }

    private static Set<String> names(Document pom, String path) throws XPathExpressionException {
        var xpath = XPathFactory.newInstance().newXPath();
        var found = (NodeList) xpath.evaluate(path, pom, XPathConstants.NODESET);
        var names = new TreeSet<String>();
        for (int each = 0; each < found.getLength(); each++) {
            var group = xpath.evaluate("../groupId", found.item(each));
            names.add(name(group, found.item(each).getTextContent().strip()));
        }
        return names;
    }
}
