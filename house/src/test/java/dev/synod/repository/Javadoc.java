package dev.synod.repository;

import com.sun.source.tree.Tree;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads Javadoc comments from sources, as Markdown in one line. */
final class Javadoc {

    private static final Pattern BLOCK_TAG = Pattern.compile("\n@(?=[a-z])");

    private Javadoc() {}

    /** The text before the first tag; empty if there is no comment. */
    static String of(Source source, Tree declared) {
        return markdown(BLOCK_TAG.split(comment(source, declared), 2)[0]);
    }

    /** The first paragraph of that text. */
    static String firstParagraph(Source source, Tree declared) {
        return markdown(BLOCK_TAG.split(comment(source, declared), 2)[0].split("<p>|<pre>", 2)[0]);
    }

    /** What the comment of a record says of one component, as a sentence. */
    static Optional<String> ofParameter(Source source, Tree owner, String name) {
        return BLOCK_TAG.splitAsStream(comment(source, owner))
                .filter(tag -> tag.startsWith("param " + name + " "))
                .map(tag -> markdown(tag.substring(("param " + name + " ").length())))
                .map(text -> text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1))
                .map(text -> text.endsWith(".") ? text : text + ".")
                .findFirst();
    }

    /** Whether the tag {@code hidden} keeps the declaration out of the published Javadoc. */
    static boolean isHidden(Source source, Tree declared) {
        return comment(source, declared).contains("@hidden");
    }

    private static String comment(Source source, Tree declared) {
        int start = (int) source.positions().getStartPosition(source.tree(), declared);
        var before = source.text().substring(0, start).stripTrailing();
        if (!before.endsWith("*/")) {
            return "";
        }
        return before.substring(before.lastIndexOf("/**") + 3, before.length() - 2).replaceAll("\n *\\* ?", "\n");
    }

    private static String markdown(String text) {
        return text.replaceAll("\\{@link\\s+#(\\w+)[^}]*}", "`$1`")
                .replaceAll("\\{@link\\s+([\\w.]+)#(\\w+)[^}]*}", "`$1.$2`")
                .replaceAll("\\{@link\\s+([^}]+)}", "`$1`")
                .replaceAll("\\{@code\\s+((?:[^{}]|\\{[^{}]*})+)}", "`$1`")
                .replace("<p>", " ")
                .replace("|", "\\|")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
