package io.synod.system.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** Checks what modules may bring along, by their POMs and their compiled classes. */
@Tag("slow")
class ModulesTests {

    private static final Path ROOT = Path.of(System.getProperty("synod.root"));
    private static final String SPRING = "org.springframework";
    /** Selects the dependencies that end up beside a module's code, in whichever profile they stand. */
    private static final String SHIPPED = "(/*:project | /*:project/*:profiles/*:profile)"
            + "/*:dependencies/*:dependency[not(*:scope = 'test')]";
    /** The folders of the modules, by group and artifact id. */
    private static final Map<String, String> FOLDERS = folders();

    @ParameterizedTest
    @ValueSource(strings = {"server/node", "server/storage", "library/embedded", "cli", "tools/simulation"})
    void springStaysOutOf(String module) {
        assertThat(dependencies(module)).noneMatch(dependency -> dependency.startsWith(SPRING));
        checkNoClassUsesSpring(module);
    }

    @ParameterizedTest
    @ValueSource(strings = {"acceptor-service", "proposer-service", "learner-service", "client-service",
            "replica-service"})
    void aServiceHasNeitherAToolNorTheCommandLine(String service) {
        assertThat(dependencies(service)).contains("common").doesNotContain("cli")
                .noneMatch(dependency -> dependency.startsWith("tools/"));
    }

    @Test
    void theCommandLineHasTheLibraryAndNoTool() {
        assertThat(dependencies("cli")).contains("library/client")
                .noneMatch(dependency -> dependency.startsWith("tools/"));
    }

    @Test
    void theModelOfThePromisesHasNoCodeOfTheProduct() {
        assertThat(dependencies("tools/model")).noneMatch(FOLDERS::containsValue);
    }

    @Test
    void springAndToolsAreSeenWhereTheyAre() {
        assertThat(dependencies("replica-service")).contains(SPRING + ".boot:spring-boot-starter-actuator");
        assertThat(dependencies("deploy/distribution")).contains("tools/torture", "tools/simulation");
        assertThatThrownBy(() -> checkNoClassUsesSpring("server/spring")).isInstanceOf(AssertionError.class)
                .hasMessageContaining("was violated");
    }

    private static void checkNoClassUsesSpring(String module) {
        noClasses().should().dependOnClassesThat().resideInAPackage(SPRING + "..")
                .check(new ClassFileImporter().importPath(ROOT.resolve(module).resolve("target/classes")));
    }

    /**
     * Returns what a module needs, also through other modules: a module by its folder, a library by group and artifact
     * id.
     */
    private static Set<String> dependencies(String module) {
        Set<String> found = new TreeSet<>();
        List<String> groups = select(module, SHIPPED + "/*:groupId");
        List<String> artifacts = select(module, SHIPPED + "/*:artifactId");
        for (int i = 0; i < groups.size(); i++) {
            String name = groups.get(i) + ":" + artifacts.get(i);
            String folder = FOLDERS.get(name);
            found.add(folder == null ? name : folder);
            if (folder != null) {
                found.addAll(dependencies(folder));
            }
        }
        return found;
    }

    private static Map<String, String> folders() {
        Map<String, String> folders = new HashMap<>();
        for (String folder : select(".", "//*:module")) {
            folders.put("io.synod:" + select(folder, "/*:project/*:artifactId").getFirst(), folder);
        }
        return folders;
    }

    /**
     * Returns the texts at a path in the POM of a folder. The JDK's XPath lacks the wildcard for namespaces, which is
     * spelled out here.
     */
    private static List<String> select(String folder, String path) {
        InputSource pom = new InputSource(ROOT.resolve(folder).resolve("pom.xml").toUri().toString());
        try {
            NodeList nodes = (NodeList) XPathFactory.newDefaultInstance().newXPath()
                    .evaluate(path.replaceAll("\\*:(\\w+)", "*[local-name() = '$1']"), pom, XPathConstants.NODESET);
            List<String> texts = new ArrayList<>();
            for (int i = 0; i < nodes.getLength(); i++) {
                texts.add(nodes.item(i).getTextContent());
            }
            return texts;
        } catch (XPathExpressionException e) {
            throw new IllegalStateException("cannot read " + pom.getSystemId(), e);
        }
    }
}
