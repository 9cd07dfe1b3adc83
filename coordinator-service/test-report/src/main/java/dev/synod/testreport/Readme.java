package dev.synod.testreport;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the documents, as tests read it. */
public record Readme(List<String> lines) {

    private static final Pattern FENCE = Pattern.compile("```(\\w*)");

    /** The first page of this checkout. */
    public static Readme ofThisCheckout() throws IOException {
        return page("README.md");
    }

    /** Another page, by its path in the checkout. */
    public static Readme page(String path) throws IOException {
        return new Readme(Repository.here().text(Path.of(path)).orElseThrow().lines().toList());
    }

    /** The paths of all pages. */
    public static List<String> paths() throws IOException {
        return Repository.here().files().stream().map(Path::toString).filter(path -> path.endsWith(".md")).toList();
    }

    /**
     * A fenced block.
     *
     * @param language the word behind the fence
     */
    public record Block(String language, List<String> lines) {}

    /** All fenced blocks, in order. */
    public List<Block> blocks() {
        var blocks = new ArrayList<Block>();
        var inside = new ArrayList<String>();
        var language = "";
        var open = false;
        for (var line : lines) {
            var fence = FENCE.matcher(line);
            if (!fence.matches()) {
                inside.add(line);
                continue;
            }
            if (open) {
                blocks.add(new Block(language, List.copyOf(inside)));
            }
            open = !open;
            language = fence.group(1);
            inside.clear();
        }
        return blocks;
    }

    /** What a reader may paste, in order. */
    public List<String> commands() {
        return blocks().stream()
                .filter(block -> block.language().equals("sh"))
                .flatMap(block -> block.lines().stream())
                .toList();
    }
}
