package dev.synod.repository;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.testreport.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/** The launcher in a checkout where nothing is built, with a Maven and a Java that only say what they were asked. */
@Timeout(60)
class LauncherTest {

    private static final String LAUNCH = "coordinator-service/server/launch";

    private static final String JAVA = """
            #!/bin/sh
            case "$*" in *-version*) echo '    java.specification.version = %s' >&2 ;; *) echo "java $*" ;; esac
            """;

    @TempDir
    private Path checkout;

    @TempDir
    private Path tools;

    /** What a run of the launcher said, errors included. */
    private record Run(int code, String said) {}

    @BeforeEach
    void copyTheLauncher() throws IOException {
        // As the launcher names it. The launcher must not mistake the jars below this folder for jars of sources.
        checkout = Files.createDirectory(checkout.resolve("sources")).toRealPath();
        var root = Repository.here().root();
        Files.copy(root.resolve("synod"), checkout.resolve("synod"));
        Files.copy(root.resolve("pom.xml"), checkout.resolve("pom.xml"));
        for (var folder : List.of(LAUNCH, "launch")) { // of a checkout, and of a release or an image
            FileSystemUtils.copyRecursively(root.resolve(LAUNCH), checkout.resolve(folder));
        }
        tool("java", JAVA.formatted("25"));
    }

    @Test
    void explainsItselfWithoutBuilding() throws IOException, InterruptedException {
        var help = synod("--help");

        assertThat(help.code()).isZero();
        assertThat(help.said()).contains("./synod demo", "./synod build", "SYNOD_JAVA");
        assertThat(synod("version").said().strip()).matches("synod [0-9]+\\.[0-9]+\\.[0-9]+");
    }

    @ParameterizedTest
    @CsvSource({
        "install --help, install",
        "build -h, build",
        "image --help, image",
        "help install, install",
        "help install now, install",
        "build now --help, build",
        "help version, version",
        "help java-home, java-home"
    })
    void explainsItsOwnVerbsWithoutRunningThem(String line, String verb) throws IOException, InterruptedException {
        tool("mvn", "#!/bin/sh\nexit 1\n");

        var help = synod(line.split(" "));

        assertThat(help.code()).as(help.said()).isZero();
        assertThat(help.said().lines()).singleElement().asString().startsWith("  ./synod " + verb + " ");
    }

    /** Maven's settings may put its local repository anywhere. */
    @Test
    void doesNotGuessWhereMavenInstalls() throws IOException, InterruptedException {
        tool("mvn", "#!/bin/sh\n");

        assertThat(synod("install").said()).contains("is now in Maven's repository").doesNotContain(".m2");
        assertThat(synod("help", "install").said()).doesNotContain(".m2");
    }

    @Test
    void findsItsCheckoutThroughALink() throws IOException, InterruptedException {
        var link = Files.createSymbolicLink(tools.resolve("synod"), tools.relativize(checkout.resolve("synod")));

        var process = new ProcessBuilder(link.toString(), "version").redirectErrorStream(true).start();

        assertThat(process.getInputStream()).hasContent(synod("version").said());
    }

    @Test
    void doesNotPrepareIfAskedForHelp() throws IOException, InterruptedException {
        assertThat(synod("help", "prepare").said()).isEqualTo(synod("help").said());
    }

    @Test
    void asksAVerbForItsHelp() throws IOException, InterruptedException {
        var target = Files.createDirectories(checkout.resolve("coordinator-service/server/target"));
        Files.createFile(target.resolve("synod-server-0.3.0.jar"));

        assertThat(synod("help", "locks").said().strip()).endsWith("synod-server-0.3.0.jar locks --help");
        assertThat(synod("help", "members", "add").said().strip()).endsWith(".jar members add --help");
        assertThat(synod("help", "snapshot", "--").said().strip())
                .as("after --, the verb would run, and take --help as the name of its file")
                .endsWith(".jar snapshot --help");
    }

    @Test
    void tellsTheCompletionItsOwnVerbs() throws IOException, InterruptedException {
        var jdk = Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments());

        assertThat(synod(jdk, "completion", "bash").said())
                .endsWith(" completion --launcher-verbs=demo,simulate,image,install,build,version bash\n");

        Files.createFile(Files.createDirectories(checkout.resolve("server")).resolve("synod-server-0.3.0.jar"));
        Files.writeString(checkout.resolve("server/options"), "-jar \"" + checkout.resolve("server/synod.jar") + "\"");
        assertThat(synod(jdk, "completion", "bash").said()).as("a release").endsWith("-verbs=version bash\n");
    }

    @Test
    void buildsFirstWhereNothingIsBuiltAndThenPassesTheVerbOn() throws IOException, InterruptedException {
        tool("mvn", """
                #!/bin/sh
                echo '[INFO] Building Synod server 0.3.0                 [4/4]'
                mkdir -p coordinator-service/server/target
                touch coordinator-service/server/target/synod-server-0.3.0.jar
                """);

        var status = synod("status", "--url", "x");

        assertThat(status.code()).as(status.said()).isZero();
        assertThat(status.said().lines())
                .contains("synod:   Synod server 0.3.0 [4/4]")
                .anyMatch(line -> line.startsWith("java ") && line.endsWith("synod-server-0.3.0.jar status --url x"));
        assertThat(synod("status").said()).doesNotContain("building");
    }

    @Test
    void buildsTheSampleForTheDemoAndTellsTheDemoWhereItIs() throws IOException, InterruptedException {
        tool("mvn", """
                #!/bin/sh
                echo "[INFO] Building Synod sample $*"
                mkdir -p coordinator-service/server/target client-starter/sample/target
                mkdir -p coordinator-service/demo/target/classes/dev/synod/demo
                touch coordinator-service/demo/target/classes/dev/synod/demo/DemoCommand.class
                touch coordinator-service/server/target/synod-server-0.3.0.jar
                touch client-starter/sample/target/synod-sample-0.3.0.jar
                """);

        var demo = synod("demo", "--once");

        var sample = checkout.resolve("client-starter/sample/target/synod-sample-0.3.0.jar");
        assertThat(demo.code()).as(demo.said()).isZero();
        assertThat(demo.said()).contains("coordinator-service/server,client-starter/sample");
        assertThat(demo.said().lines())
                .anyMatch(line -> line.contains("-Ddev.synod.demo.sample=") && line.contains(sample.toString())
                        && line.contains("-XX:+ExitOnOutOfMemoryError") && line.endsWith(" demo --once"));
        assertThat(synod("demo").said()).doesNotContain("building");
        assertThat(synod("status").said()).doesNotContain("synod-sample");

        var extracted = Files.createDirectories(sample.resolveSibling("synod-sample-0.3.0"));
        Files.createFile(extracted.resolve("synod-sample-0.3.0.jar"));
        assertThat(synod("demo").said()).contains("/synod-sample-0.3.0/synod-sample-0.3.0.jar");
    }

    /** Maven ends with a reset of colours and no end of line. */
    @Test
    void aBuildThatFailsEndsTheRunAndShowsItsTail() throws IOException, InterruptedException {
        tool("mvn", "#!/bin/sh\necho '[ERROR] no such thing'\nprintf 'reset'\nexit 1\n");

        var failed = synod("status");

        assertThat(failed.code()).isOne();
        assertThat(failed.said()).contains("[ERROR] no such thing", "the build failed").doesNotContain("java ");
        assertThat(synod("build").code()).isOne();
    }

    @Test
    void passesOverAJavaThatIsTooOld() throws IOException, InterruptedException {
        tool("old", JAVA.formatted("21").replace("java $*", "too old"));
        Files.createDirectories(checkout.resolve("coordinator-service/server/target"));
        Files.createFile(checkout.resolve("coordinator-service/server/target/synod-server-0.3.0.jar"));

        var run = synod(Map.of("SYNOD_JAVA", tools.resolve("old").toString()), "status");

        assertThat(run.said()).startsWith("java ").doesNotContain("too old");
    }

    /** Its Java extracts a jar and writes a cache as a real one does, by making the files. */
    @Test
    void startsFromTheApplicationThatTheBuildPreparedUntilTheJarIsNewer() throws IOException, InterruptedException {
        var target = Files.createDirectories(checkout.resolve("coordinator-service/server/target"));
        Files.createFile(target.resolve("synod-server-0.3.0.jar"));
        tool("java", """
                #!/bin/sh
                for last; do :; done
                case "$*" in
                  *-version*) echo '    java.specification.version = 25' >&2 ;;
                  *" extract "*) touch "$last/synod-server-0.3.0.jar" ;;
                  *-XX:AOTCacheOutput=*) for each; do case $each in -XX:AOT*) echo "$*" >"${each#*=}" ;; esac; done ;;
                  *) echo "java $*" ;;
                esac
                """);

        assertThat(synod("prepare").code()).isZero();
        var application = target.resolve("application");
        var jar = application.resolve("synod-server-0.3.0.jar");
        assertThat(application.resolve("options")).content().contains("-XX:AOTCache=" + application, "\"" + jar + "\"");
        assertThat(target).isDirectoryNotContaining("glob:**application.*");
        assertThat(application.resolve("voter.aot"))
                .content()
                .as("a cache that was made without the optimizing compiler halves the speed of a node")
                .contains(" server ")
                .doesNotContain("TieredStopAtLevel")
                .as("if the jar was moved after the training, each start looks for it once for each class")
                .contains(" -jar " + jar + " ");
        assertThat(Files.readString(application.resolve("verbs.aot")).split(" , "))
                .as("the trainee did not start, and a verb without a URL would go to the user's own node")
                .allMatch(verb -> verb.contains(" --url="));
        assertThat(application.resolve("verbs")).content().contains("verbs.aot", "\"" + jar + "\"");
        assertThat(synod("server").said()).endsWith("@" + application.resolve("options") + " server\n");
        assertThat(synod("status").said()).endsWith("@" + application.resolve("verbs") + " status\n");

        var built = Files.createFile(target.resolve("synod-server-0.3.0.jar.original"));
        Files.setLastModifiedTime(built, FileTime.from(Instant.now().plusSeconds(60)));
        assertThat(synod("status").said()).endsWith("-jar " + target.resolve(jar.getFileName()) + " status\n");
    }

    @Test
    void keepsTheOldCachesIfTheTrainingIsInterrupted() throws IOException, InterruptedException {
        var options = preparedOptions();

        var run = prepareWithTraining("kill $(ps -o ppid= -p $PPID)");

        assertThat(run.code()).isEqualTo(130);
        assertThat(options).exists();
        assertThat(checkout.resolve("coordinator-service/server/target"))
                .isDirectoryNotContaining("glob:**application.*");
    }

    @Test
    void saysIfTheTrainingLeavesNoCache() throws IOException, InterruptedException {
        var application = checkout.resolve("coordinator-service/server/target/application");

        var run = prepareWithTraining("echo no room; exit 1");

        assertThat(run.said()).contains("could not create the cache of classes", "logs are in " + application);
        assertThat(application.resolve("log")).content().contains("no room");
    }

    private Run prepareWithTraining(String command) throws IOException, InterruptedException {
        var jdk = Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments());
        tool("jdk/bin/java", """
                #!/bin/sh
                for last; do :; done
                case "$*" in *" extract "*) touch "$last/synod-server-0.3.0.jar" ;; *" rehearse "*) %s ;; esac
                """.formatted(command));
        return synod(jdk, "prepare");
    }

    /** A release: the launcher beside the extracted server, without sources. */
    @Test
    void aReleaseServesAtOnceAndIsPreparedForOnePlaceIfAsked() throws IOException, InterruptedException {
        Files.delete(checkout.resolve("pom.xml"));
        var server = Files.createDirectories(checkout.resolve("server"));
        var jar = Files.createFile(server.resolve("synod-server-0.3.0.jar"));
        tool("java", """
                #!/bin/sh
                case "$*" in
                  *-version*) echo '    java.specification.version = 25' >&2 ;;
                  *-XX:AOTCacheOutput=*) file=${*#*-XX:AOTCacheOutput=}; touch "${file%% *}" ;;
                  *) echo "java $*" ;;
                esac
                """);

        assertThat(synod("server").said()).contains("./synod prepare").endsWith("-jar " + jar + " server\n");
        assertThat(server).isDirectoryNotContaining("glob:**.aot");

        assertThat(synod("prepare").code()).isZero();
        assertThat(synod("status").said().lines()).singleElement().asString().endsWith("/verbs status");
        assertThat(server).isDirectoryContaining("glob:**voter.aot");
        assertThat(checkout).isDirectoryNotContaining("glob:**server.*");

        var elsewhere = Files.writeString(server.resolve("options"), "-jar\n\"/elsewhere/server/synod.jar\"\n");
        assertThat(synod("status").said()).endsWith("-jar " + jar + " status\n");
        synod("prepare");
        assertThat(elsewhere).content().contains("\"" + jar + "\"").doesNotContain("/elsewhere");
    }

    @Test
    void aReleaseSaysWhatItLacks() throws IOException, InterruptedException {
        Files.delete(checkout.resolve("pom.xml"));
        Files.createDirectories(checkout.resolve("server"));
        Files.createFile(checkout.resolve("server/synod-server-0.3.0.jar"));

        assertThat(synod("version").said()).isEqualTo("synod 0.3.0\n");
        assertThat(synod("--help").said()).contains("./synod server").doesNotContain("./synod image");
        assertThat(synod("image").code()).isEqualTo(64);
    }

    @Test
    void endsAProcessWithoutMemoryAndChoosesTheCollector() throws IOException, InterruptedException {
        Files.createDirectories(checkout.resolve("coordinator-service/server/target"));
        Files.createFile(checkout.resolve("coordinator-service/server/target/synod-server-0.3.0.jar"));

        for (var verb : List.of("server", "status")) {
            assertThat(synod(verb).said()).contains("-XX:+ExitOnOutOfMemoryError");
        }
        assertThat(synod("server").said()).contains("-XX:+UseG1GC");
        assertThat(synod(Map.of("JAVA_OPTS", "-XX:+UseSerialGC"), "server").said()).contains("-XX:+UseSerialGC");
        for (var name : List.of("JAVA_OPTS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")) {
            assertThat(synod(Map.of(name, "-XX:+UseSerialGC"), "server").said()).doesNotContain("UseG1GC", "Tenuring");
            assertThat(synod(Map.of(name, "-XX:+UseG1GC"), "status").said()).doesNotContain("UseSerialGC");
        }
        assertThat(synod(Map.of("JAVA_OPTS", "-XX:+UseStringDeduplication -XX:MaxGCPauseMillis=50"), "server").said())
                .contains("-XX:+UseG1GC");
    }

    @Test
    void leavesTheAddressOfTheCacheRandom() throws IOException, InterruptedException {
        var jdk = Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments());
        preparedOptions();
        assertThat(synod(jdk, "server").said()).contains("/options server").doesNotContain("ArchiveRelocationMode");

        becomeTheImage();
        Files.createFile(checkout.resolve("voter.aot"));
        assertThat(synod("server").said()).contains("voter.aot", "+UseG1GC").doesNotContain("ArchiveRelocationMode");
    }

    @Test
    void theImagesHealthCheckDoesNotTakeTheOptionsOfItsNode() throws IOException, InterruptedException {
        becomeTheImage();

        assertThat(synod(Map.of("JAVA_OPTS", "-Xms2g"), "health").said()).endsWith(" health\n").doesNotContain("2g");
    }

    private void becomeTheImage() throws IOException {
        var command = Files.readString(Repository.here().root().resolve("docker/synod"));
        Files.writeString(checkout.resolve("synod"), command);
    }

    @Test
    void givesAServerTheHeapThatTheLargestStateNeedsUnlessTheUserSetsIt() throws IOException, InterruptedException {
        var jdk = jdkThatOnlyPrintsItsArguments();

        var usual = synod(Map.of("JAVA_HOME", jdk), "server");
        var larger = synod(Map.of("JAVA_HOME", jdk, "JAVA_OPTS", "-XX:MaxRAMPercentage=50"), "server");

        assertThat(usual.said()).contains(" -Xms64m -Xmx512m ");
        assertThat(larger.said()).contains("started ", " -XX:MaxRAMPercentage=50 ").doesNotContain("-Xm");
        assertThat(larger.said()).as("the collector's options suit each heap").contains("Tenuring");
    }

    @Test
    void givesNoLaterJdkTheOptionThatOnlyAJdk25Has() throws IOException, InterruptedException {
        var jdk = Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments());
        preparedOptions();

        assertThat(synod(jdk, "server").said()).contains("-XX:Tier2ProfileDelayFactor");
        Files.writeString(tools.resolve("jdk/release"), "JAVA_VERSION=\"26\"\n");
        assertThat(synod(jdk, "server").said())
                .contains("started ")
                .doesNotContain("Tier2ProfileDelayFactor");
    }

    @Test
    void findsItsCacheThroughALinkToItsFolder() throws IOException, InterruptedException {
        var jdk = Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments());
        var options = preparedOptions();

        checkout = Files.createSymbolicLink(tools.resolve("current"), checkout);

        assertThat(synod(jdk, "server").said()).startsWith("started ").endsWith("@" + options + " server\n");
    }

    @Test
    void namesTheRemedyIfAServerStartsWithoutItsCache() throws IOException, InterruptedException {
        var run = synod(Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments()), "server");

        assertThat(run.said()).containsSubsequence("without its cache", "./synod prepare", "started ");
    }

    private Path preparedOptions() throws IOException {
        var application = Files.createDirectories(checkout.resolve("coordinator-service/server/target/application"));
        var options = "-jar \"" + application + "/synod-server-0.3.0.jar\"";
        return Files.writeString(application.resolve("options"), options);
    }

    /** Elsewhere, the JVM would warn or not start. */
    @Test
    void asksForLargePagesOnlyIfTheSystemOffersThem() throws IOException, InterruptedException {
        var setting = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");
        boolean isOffered = Files.exists(setting) && Files.readAllLines(setting).getFirst().contains("[madvise]");

        var said = synod(Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments()), "server").said();

        assertThat(said.contains("-XX:+UseTransparentHugePages")).as(said).isEqualTo(isOffered);
    }

    /** With another C library, the JVM would warn. */
    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void trimsTheNativeHeapOnlyWithGlibc(int code, boolean trims) throws IOException, InterruptedException {
        tool("getconf", "#!/bin/sh\nexit " + code + "\n");

        var said = synod(Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments()), "server").said();

        assertThat(said.contains("-XX:TrimNativeHeapInterval")).as(said).isEqualTo(trims);
    }

    @Test
    void readsTheVersionOfAJdkFromItsFileAndDoesNotStartIt() throws IOException, InterruptedException {
        var run = synod(Map.of("JAVA_HOME", jdkThatOnlyPrintsItsArguments()), "status");

        assertThat(run.said().lines()).singleElement().asString().startsWith("started ").endsWith(" status");
    }

    /** The command of {@code synod lock} inherits them. */
    @Test
    void passesOnVariablesWithTheNamesOfItsOwn() throws IOException, InterruptedException {
        var jdk = jdkThatOnlyPrintsItsArguments();
        tool("jdk/bin/java", "#!/bin/sh\necho \"$version $server $flags\"\n");

        var run = synod(Map.of("JAVA_HOME", jdk, "version", "1.2", "server", "Ann's\ndb", "flags", "-x"), "lock");

        assertThat(run.said()).isEqualTo("1.2 Ann's\ndb -x\n");
    }

    @Test
    void theImagesCommandPassesThemOnToo() throws IOException, InterruptedException {
        becomeTheImage();
        tool("java", "#!/bin/sh\necho \"$role $flags\"\n");

        assertThat(synod(Map.of("role", "admin", "flags", "-x"), "lock").said()).isEqualTo("admin -x\n");
    }

    /** With 64 MB, eight readers of the archive ended it. */
    @Test
    void theImagesSmallVoterHasMoreHeapWithADatabase() throws IOException, InterruptedException {
        becomeTheImage();
        tool("java", "#!/bin/sh\necho \"$*\"\n");
        var small = Map.of("SYNOD_FOOTPRINT", "small");

        assertThat(synod(small, "server").said()).contains("-Xmx64m");
        assertThat(synod(small, "--synod.journal.url=jdbc:x").said()).contains("-Xmx128m");
        assertThat(synod(Map.of("SYNOD_FOOTPRINT", "small", "SYNOD_ARCHIVE_URL", "h2"), "server").said())
                .contains("-Xmx128m");
        assertThat(synod(small, "--synod.node.role=observer").said()).contains("-jar").doesNotContain("-Xmx");
    }

    @Test
    void isPlainShell() throws IOException {
        var text = Files.readString(checkout.resolve("synod"));

        assertThat(text).startsWith("#!/bin/sh\n");
        assertThat(text).doesNotContain("[[", "local ", "function ", "<<<", "&>", "pipefail", "$'");
    }

    /** In a checkout whose server is built. */
    private String jdkThatOnlyPrintsItsArguments() throws IOException {
        Files.createDirectories(checkout.resolve("coordinator-service/server/target"));
        Files.createFile(checkout.resolve("coordinator-service/server/target/synod-server-0.3.0.jar"));
        Files.createDirectories(tools.resolve("jdk/bin"));
        Files.writeString(tools.resolve("jdk/release"), "IMPLEMENTOR=\"A\"\nJAVA_VERSION=\"25.0.3\"\n");
        tool("jdk/bin/java", "#!/bin/sh\necho \"started $*\"\n");
        return tools.resolve("jdk").toString();
    }

    private void tool(String name, String script) throws IOException {
        var path = tools.resolve(name);
        Files.writeString(path, script);
        assertThat(path.toFile().setExecutable(true)).isTrue();
    }

    /** From another directory, as users do. */
    private Run synod(String... arguments) throws IOException, InterruptedException {
        return synod(Map.of(), arguments);
    }

    private Run synod(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(checkout.resolve("synod").toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command).directory(tools.toFile()).redirectErrorStream(true);
        builder.environment().put("PATH", tools + ":/usr/bin:/bin");
        builder.environment().put("TMPDIR", tools.toString());
        builder.environment().keySet().removeAll(List.of("JAVA_HOME", "SYNOD_JAVA", "JAVA_OPTS"));
        builder.environment().putAll(variables);
        var process = builder.start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Run(process.waitFor(), said);
    }
}
