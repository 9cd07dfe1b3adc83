package dev.synod.spec;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.synod.spec.Expectations.Expectation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What TLC reads when it searches a configuration.
 *
 * @param root the folder that holds the specification
 */
record SearchInput(Path root) {

    static final SearchInput HERE = new SearchInput(Tlc.SPEC);
    static final int DIGITS = 16;

    /** TLC itself, with its standard modules. */
    private static final String TLC = hex(sha256(), bytes(Tlc.jar()));

    private static final Pattern COMMENT = Pattern.compile("\\\\\\*.*|(?s:\\(\\*.*?\\*\\))");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^\\(\\*(?:(?!\\(\\*|\\*\\)).)*\\*\\)\n");
    private static final Pattern MODULES = Pattern.compile("\\b(?:EXTENDS|INSTANCE)\\s+(\\w+(?:\\s*,\\s*\\w+)*)");

    /**
     * A hash of all that decides what a search finds, and of what it found: who alters the figures alone is noticed
     * too. Line ends do not count, nor do lines that are one whole comment.
     */
    String hash(Expectation row, String found) {
        var digest = sha256();
        add(digest, TLC);
        add(digest, String.join(" ", Tlc.OPTIONS));
        add(digest, text(root.resolve(row.folder()).resolve(row.name() + ".cfg")));
        add(digest, row.module());
        modules(row.module()).forEach((name, text) -> {
            add(digest, name);
            add(digest, COMMENT_LINE.matcher(text).replaceAll(""));
        });
        return hex(digest, found.getBytes(UTF_8)).substring(0, DIGITS);
    }

    /** The module and all that it extends or instantiates, by name, without the standard modules. */
    SortedMap<String, String> modules(String module) {
        var texts = new TreeMap<String, String>();
        read(module, texts);
        return texts;
    }

    private void read(String module, SortedMap<String, String> texts) {
        if (texts.containsKey(module)) {
            return;
        }
        find(module).ifPresent(file -> {
            var text = text(file);
            texts.put(module, text);
            MODULES.matcher(COMMENT.matcher(text).replaceAll(" "))
                    .results()
                    .flatMap(match -> Arrays.stream(match.group(1).split("\\s*,\\s*", -1)))
                    .forEach(named -> read(named, texts));
        });
    }

    /** The module's file; none if it is a standard module, which comes with TLC. */
    private Optional<Path> find(String module) {
        var files = Stream.of("", "models", "mutants", "proof")
                .map(folder -> root.resolve(folder).resolve(module + ".tla"))
                .filter(Files::exists)
                .toList();
        if (files.size() > 1) {
            throw new IllegalStateException("two modules have the same name: " + files);
        }
        return files.stream().findFirst();
    }

    private static String text(Path file) {
        return new String(bytes(file), UTF_8).replace("\r\n", "\n");
    }

    private static byte[] bytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds a text and an end that no text contains, so that no two lists of texts look alike. */
    private static void add(MessageDigest digest, String text) {
        digest.update((text + '\0').getBytes(UTF_8));
    }

    private static String hex(MessageDigest digest, byte[] last) {
        return HexFormat.of().formatHex(digest.digest(last));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
