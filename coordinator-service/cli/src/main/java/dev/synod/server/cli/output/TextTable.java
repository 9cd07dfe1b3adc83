package dev.synod.server.cli.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats rows of text as columns. The first row has the headings. If a terminal is too narrow, long cells are cut. */
public final class TextTable {

    /** The column whose cells have colours: it has states as the API names them. */
    private static final String STATE = "STATE";

    private static final int GAP = 2;

    /** A column is not made narrower than this. */
    private static final int NARROWEST = 8;

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(String... heads) {
        rows.add(List.of(heads));
    }

    /** Adds a row; each cell is shown as {@link #text} says. */
    public TextTable row(Object... cells) {
        rows.add(Stream.of(cells).map(TextTable::text).map(Terminal::printable).toList());
        return this;
    }

    /** Whether there are only headings. */
    public boolean isEmpty() {
        return rows.size() == 1;
    }

    /** The text of a value or an {@link Optional}; a dash if there is none. Null is a constant of a newer release. */
    public static String text(@Nullable Object value) {
        var text = Objects.toString(value instanceof Optional<?> optional ? optional.orElse(null) : value, "");
        return text.isEmpty() ? "-" : text;
    }

    /** The table as lines that fit the terminal. */
    public String fitting(Terminal terminal) {
        var widths = widths(terminal);
        var text = new StringBuilder();
        for (int line = 0; line < rows.size(); line++) {
            var row = rows.get(line);
            int last = row.size() - 1;
            for (int column = 0; column <= last; column++) {
                var cell = cut(row.get(column), widths[column]);
                text.append(line == 0 ? terminal.styled(Terminal.Style.STRONG, cell) : styled(cell, column, terminal));
                if (column < last) {
                    text.repeat(' ', widths[column] - cell.length() + GAP);
                }
            }
            text.append('\n');
        }
        return text.toString();
    }

    private String styled(String cell, int column, Terminal terminal) {
        return rows.getFirst().get(column).equals(STATE) ? terminal.state(cell) : cell;
    }

    private int[] widths(Terminal terminal) {
        var widths = new int[rows.getFirst().size()];
        for (var row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        int room = terminal.width().orElse(Integer.MAX_VALUE) - GAP * (widths.length - 1);
        for (int excess = Arrays.stream(widths).sum() - room; excess > 0; excess--) {
            int widest = widest(widths);
            if (widths[widest] <= NARROWEST) {
                break;
            }
            widths[widest]--;
        }
        return widths;
    }

    private static int widest(int[] widths) {
        int widest = 0;
        for (int column = 1; column < widths.length; column++) {
            widest = widths[column] > widths[widest] ? column : widest;
        }
        return widest;
    }

    private static String cut(String cell, int width) {
        if (cell.length() <= width) {
            return cell;
        }
        return cell.substring(0, Character.isLowSurrogate(cell.charAt(width - 1)) ? width - 2 : width - 1) + "…";
    }

    @Override
    public String toString() {
        return fitting(Terminal.NONE);
    }
}
