package dev.synod.testreport;

import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Decides which tests with the tag {@code long} run. The property {@code long} is {@code none}, {@code all},
 * {@code headline}, or the artifact ids of modules, separated by commas. Each value but {@code none} includes the tests
 * that have the tag {@code headline} too. Without the property, a long test runs if it is asked for by name.
 */
public final class LongTestFilter implements PostDiscoveryFilter {

    static final TestTag LONG = TestTag.create("long");

    private static final TestTag HEADLINE = TestTag.create("headline");

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(runs(test.getTags(), System.getProperties()));
    }

    static boolean runs(Set<TestTag> tags, Properties build) {
        var module = build.getProperty("tests.module", ""); // an IDE does not set it
        boolean isAskedFor = module.isEmpty() || build.containsKey("test") || build.containsKey("it.test");
        var wanted = List.of(build.getProperty("long", isAskedFor ? "all" : "none").split(",", -1));
        return !tags.contains(LONG)
                || wanted.contains("all")
                || wanted.contains(module)
                || (tags.contains(HEADLINE) && !wanted.contains("none"));
    }
}
