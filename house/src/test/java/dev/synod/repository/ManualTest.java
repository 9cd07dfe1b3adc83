package dev.synod.repository;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Readme;
import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Do the README and the pages behind it tell the truth? {@code ReadmeIT} tries their requests, and
 * {@code ManualCommandsTest} parses their commands.
 */
class ManualTest {

    private static final String MOVE =
            "client-starter/database/src/test/java/dev/synod/spring/database/MoveToClusterIT.java";
    private static final String PROCESSES = "coordinator-service/processes/src/test/java/dev/synod/server/processes/";
    private static final String TEST_KIT = "client-starter/starter-test/src/test/java/dev/synod/test/";

    /** The tested sources from which pages take their examples. {@code QuickStartIT} compiles that of the README. */
    private static final List<String> EXAMPLES = List.of(
            TEST_KIT + "manual",
            TEST_KIT + "housekeeping",
            TEST_KIT + "OwnLockProviderTest.java",
            "client-starter/embedded/src/test/java/dev/synod/embedded/migration/Release.java",
            "client-starter/processes/src/test/java/dev/synod/spring/container/SynodContainerIT.java",
            "client-starter/processes/src/test/java/dev/synod/spring/boot/PlainProgram.java",
            "client-starter/database/src/test/java/dev/synod/spring/database/OwnConnectionsTest.java",
            "client-starter/kotlin/src/test",
            "docs/workers");

    private static final List<String> LANGUAGES = List.of("java", "kotlin", "python", "js");

    /** Pages whose commands all have a test that runs them. */
    private static final List<String> PAGES = List.of(
            "README.md", "docs/http.md", "docs/cluster.md", "docs/recovery.md", "docs/tools.md", "docs/guarantees.md",
            "docs/database.md");

    /** Who runs each of their commands that is no curl, by file and by what stands there. */
    private static final Map<String, List<String>> RUN_BY = Map.ofEntries(
            entry("mvn verify", List.of(".ci/run", "mvn -B -ntp verify")),
            entry("./synod server", List.of(PROCESSES + "ReadmeIT.java", "new ClusterOfProcesses(\"readme\", 1)")),
            entry(
                    "./synod lock nightly-report --wait 1m -- ./report.sh",
                    List.of(PROCESSES + "CommandLineIT.java", "\"--wait\"")),
            entry(
                    "./synod publish payouts payout.failed '{\"cents\":80}' --key order-9",
                    List.of(PROCESSES + "CommandLineIT.java", "run(\"publish\", \"orders\"")),
            entry(
                    "./synod events synod.locks --follow",
                    List.of(PROCESSES + "CommandLineIT.java", "start(\"events\", \"orders\", \"--follow\")")),
            entry(
                    "./synod lead reports --url 10.0.0.1:7171,10.0.0.2:7171,10.0.0.3:7171 -- ./reports.sh",
                    List.of(PROCESSES + "WorkerFailoverIT.java", "start(\"lead\", urls")),
            entry("./synod locks --prefix billing.", List.of(PROCESSES + "CommandLineIT.java", "run(\"locks\"")),
            entry("./synod status", List.of(PROCESSES + "CommandLineIT.java", "\"status\"")),
            entry(
                    "./synod server --synod.node.id=1"
                            + " --synod.cluster.members=1=10.0.0.1:7172,2=10.0.0.2:7172,3=10.0.0.3:7172",
                    List.of(PROCESSES + "ClusterOfProcesses.java", "\"--synod.cluster.members=\"")),
            entry(
                    "./synod server --synod.node.role=observer"
                            + " --synod.cluster.members=1=10.0.0.1:7172,2=10.0.0.2:7172",
                    List.of(PROCESSES + "LastingIT.java", "\"--synod.node.role=observer\"")),
            entry(
                    "./synod server --synod.node.id=4 --synod.peer.advertised=10.0.0.4:7172"
                            + " --synod.cluster.members=1=10.0.0.1:7172",
                    List.of(PROCESSES + "GrowthIT.java", "\"--synod.peer.advertised=")),
            entry("./synod members add 4 10.0.0.4:7172", List.of(PROCESSES + "GrowthIT.java", "\"add\"")),
            entry("./synod members remove 2", List.of(PROCESSES + "LastingIT.java", "\"remove\"")),
            entry(
                    "./synod members settle 10.0.0.1:7172 10.0.0.3:7172 10.0.0.4:7172",
                    List.of("helm/synod/templates/_settle.tpl", "settle")),
            entry("./synod upgrade", List.of(PROCESSES + "UpgradeEndurance.java", "\"upgrade\"")),
            entry("./synod upgrade --finish", List.of(PROCESSES + "UpgradeEndurance.java", "\"--finish\"")),
            entry("./synod found --without 3", List.of(PROCESSES + "FoundIT.java", "run(\"found\", \"--without\"")),
            entry("./synod transfer --to 3", List.of(PROCESSES + "LastingIT.java", "\"transfer\"")),
            entry("./synod snapshot backup.snapshot", List.of(PROCESSES + "LastingIT.java", "\"snapshot\"")),
            entry(
                    "./synod restore backup.snapshot --data-dir new --cluster-id two --node-id 1"
                            + " --members 1=10.0.0.1:7172",
                    List.of(PROCESSES + "LastingIT.java", "\"restore\"")),
            entry(
                    "./synod server --database jdbc:postgresql://db:5432/shop",
                    List.of(PROCESSES + "SharedLogIT.java", "List.of(\"--database\", url")),
            entry(
                    "./synod snapshot --database jdbc:postgresql://db:5432/shop --seal last.snapshot",
                    List.of(MOVE, "\"--seal\"")),
            entry(
                    "./synod restore last.snapshot --data-dir data --cluster-id shop --node-id 1"
                            + " --members 1=a:7172,2=b:7172,3=c:7172",
                    List.of(MOVE, "\"restore\"")),
            entry("./synod simulate --runs 20", List.of(".ci/run", "./synod simulate --runs")),
            entry("./synod simulate --seed 7", List.of(".ci/run", "./synod simulate --seed")),
            entry("./synod simulate --soak 10m", List.of(".ci/run", "./synod simulate --soak")));

    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(?:#([^)]+))?\\)");
    private static final Pattern NAMED_PAGE = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    private final Repository repository = Repository.here();

    @Test
    void theReadmeIsShortAndBeginsWithWhatToType() throws IOException {
        var lines = Readme.ofThisCheckout().lines();

        assertThat(lines).hasSizeLessThanOrEqualTo(120);
        assertThat(String.join("\n", lines.subList(0, 40))).contains("./synod server", "mvn verify", "@OncePerCluster");
    }

    @Test
    void theReadmeLinksEachPage() throws IOException {
        var readme = String.join("\n", Readme.ofThisCheckout().lines());

        assertThat(Readme.paths())
                .filteredOn(page -> !page.equals("README.md"))
                .allSatisfy(page -> assertThat(readme).contains("](" + page + ")"));
    }

    @Test
    void everyCommandIsRunBySomebody() throws IOException {
        var commands = new TreeSet<String>();
        for (var page : PAGES) {
            Readme.page(page).commands().stream()
                    .filter(command -> !command.startsWith("curl "))
                    .forEach(commands::add);
        }

        assertThat(commands).containsExactlyInAnyOrderElementsOf(RUN_BY.keySet());
        for (var where : RUN_BY.values()) {
            assertThat(repository.text(Path.of(where.getFirst())).orElseThrow()).contains(where.getLast());
        }
    }

    @Test
    void everyExampleIsAPartOfATestedSource() throws IOException {
        var sources = new StringBuilder();
        for (var path : repository.files()) {
            if (EXAMPLES.stream().anyMatch(path::startsWith)) {
                sources.append(withoutIndentation(repository.text(path).orElse("").lines().toList()));
            }
        }
        var examples = new ArrayList<String>();
        for (var page : Readme.paths()) {
            Readme.page(page).blocks().stream()
                    .filter(block -> LANGUAGES.contains(block.language()))
                    .skip(page.equals("README.md") ? 1 : 0)
                    .forEach(block -> examples.add(withoutIndentation(block.lines())));
        }

        // An example may close its class after the method that it shows.
        assertThat(examples).isNotEmpty()
                .filteredOn(example -> sources.indexOf(example.replaceFirst("\n}\n}\n\\z", "\n}\n")) < 0)
                .isEmpty();
    }

    private static String withoutIndentation(List<String> lines) {
        return lines.stream().map(String::strip).collect(Collectors.joining("\n", "\n", "\n"));
    }

    @Test
    void everyLinkLeadsToItsFileAndHeading() throws IOException {
        var broken = new ArrayList<String>();
        for (var page : Readme.paths()) {
            for (var link : LINK.matcher(repository.text(Path.of(page)).orElseThrow()).results().toList()) {
                var target = link.group(1).isEmpty() ? Path.of(page) : Path.of(page).resolveSibling(link.group(1));
                if (!Files.exists(repository.root().resolve(target))
                        || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
                    broken.add(page + ": " + link.group());
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    /** As GitHub makes them of the headings. */
    private static List<String> anchors(Path page) throws IOException {
        return Readme.page(page.toString()).lines().stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceAll("[^\\w -]", "").strip().replace(' ', '-').toLowerCase(Locale.ROOT))
                .toList();
    }

    @Test
    void everyPageThatAMessageOrACommentNamesIsThere() throws IOException {
        var missing = new ArrayList<String>();
        for (var path : repository.files()) {
            NAMED_PAGE.matcher(repository.text(path).orElse("")).results()
                    .filter(page -> !Files.exists(repository.root().resolve(page.group())))
                    .forEach(page -> missing.add(path + ": " + page.group()));
        }

        assertThat(missing).isEmpty();
    }

    @Test
    void whateverTheGuaranteesNameAsSpecifiedOrTestedIsThere() throws IOException {
        var names = repository.files().stream()
                .map(path -> path.getFileName().toString())
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(Readme.page("docs/guarantees.md").lines().stream()
                        .flatMap(line -> QUOTED.matcher(line).results().map(match -> match.group(1)))
                        .filter(name -> name.matches("\\w+\\.tla|\\w+(Test|IT|Checker)"))
                        .map(name -> name.endsWith(".tla") ? name : name + ".java"))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(names).contains(name));
    }
}
