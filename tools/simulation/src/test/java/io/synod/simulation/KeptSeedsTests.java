package io.synod.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.synod.simulation.cluster.Result;
import io.synod.simulation.failure.RunFailure;
import io.synod.simulation.option.Mix;
import io.synod.simulation.option.Options;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Puts each defect of {@value #FILE} back into the product, and demands that its test fails. The seed that has found a
 * defect cannot do that, because almost any change turns a seed into another run.
 */
@Isolated("a mutant changes a class for the whole JVM")
class KeptSeedsTests {

    private static final String FILE = "src/test/resources/seeds-that-once-failed.txt";
    /** The POM puts the tests of these modules on the class path. */
    private static final List<String> MODULES = List.of("../../common", "../../cluster", "../../server/node", ".");

    /** A paragraph of the file. */
    record Defect(List<String> lines) {

        Stream<String> seeds() {
            return lines.stream().filter(line -> !line.startsWith(" "));
        }

        Optional<String> find(String key) {
            String start = "  " + key + ":";
            return lines.stream().filter(line -> line.startsWith(start))
                    .map(line -> line.substring(start.length()).strip()).findFirst();
        }

        String get(String key) {
            return find(key).orElseThrow(() -> new AssertionError("'" + this + "' lacks the line '" + key + ":'"));
        }

        @Override
        public String toString() {
            return lines.getFirst();
        }
    }

    private static Stream<Defect> defects() throws IOException {
        return Stream.of(Files.readString(Path.of(FILE)).split("\\R{2,}")).filter(text -> !text.startsWith("#"))
                .map(text -> new Defect(text.lines().toList()));
    }

    static Stream<Defect> defectsWithMutants() throws IOException {
        return defects().filter(defect -> defect.find("no mutant").isEmpty());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("defectsWithMutants")
    @Tag("slow")
    void aDefectThatIsPutBackFailsItsTest(Defect defect, @TempDir Path scratch) throws Exception {
        String[] name = defect.get("test").split("\\.");
        Method test = Stream.of(classOf(sourceOf(name[0])).getDeclaredMethods())
                .filter(method -> method.getName().equals(name[1])).findFirst()
                .orElseThrow(() -> new AssertionError("there is no test " + defect.get("test")));
        assertThat(failuresOf(test)).as("%s: without the defect", defect).isEmpty();

        Path source = sourceOf(defect.get("class"));
        try (var _ = new ChangedSource(classOf(source), source, defect.get("right"), defect.get("wrong"), scratch)) {
            List<Throwable> failures = failuresOf(test);
            System.out.println("mutant of " + defect + ": " + failures);
            assertThat(failures).as("%s: with the defect", defect).isNotEmpty()
                    .hasOnlyElementsOfTypes(AssertionError.class, RunFailure.class);
        }
    }

    @Test
    @Tag("long")
    void seedsThatOnceFailedPass() throws IOException {
        Map<String, Future<Result>> runs = new LinkedHashMap<>();
        try (ExecutorService executor = Executors.newFixedThreadPool(SeedRunner.defaultThreads())) {
            for (String line : defects().flatMap(Defect::seeds).toList()) {
                String[] words = line.split("\\s+", 3);
                Options options = Options.draw(Long.parseLong(words[1]), Mix.valueOf(words[0]));
                runs.put(line, executor.submit(() -> Simulation.run(options)));
            }
        }
        assertAll(runs.entrySet().stream()
                .map(run -> () -> assertThat(run.getValue().get().failure()).as(run.getKey()).isNull()));
    }

    private static List<Throwable> failuresOf(Method test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(test.getDeclaringClass(), test)).build(), listener);
        return listener.getSummary().getFailures().stream().map(TestExecutionSummary.Failure::getException).toList();
    }

    private static Path sourceOf(String simpleName) throws IOException {
        List<Path> found = new ArrayList<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of(module, "src"))) {
                files.filter(file -> file.endsWith(simpleName + ".java")).forEach(found::add);
            }
        }
        assertThat(found).as("the sources of %s", simpleName).hasSize(1);
        return found.getFirst();
    }

    private static Class<?> classOf(Path source) throws ClassNotFoundException {
        String dotted = source.toString().replace(File.separatorChar, '.');
        return Class.forName(dotted.substring(dotted.indexOf("io.synod."), dotted.lastIndexOf(".java")));
    }
}
