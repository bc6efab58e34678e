package io.synod.system.documents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages of the project lead somewhere: each link to a file, and to a heading in one. */
class PagesTests {

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("^#+ (.+)$");
    private static final Pattern CODE_FENCE = Pattern.compile("^\\s*```.*$");
    private static final Pattern RULE = Pattern.compile("(?m)^- \\*\\*([A-Z]\\d+)\\*\\* ");
    private static final Pattern INDEX_ROW = Pattern.compile("(?m)^\\| \\[.+]\\(protocol/(\\S+)\\) \\|.+\\| (.+) \\|$");
    private static final int BEGIN_IN_MAX = 2;

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<String> dead = new ArrayList<>();
        int links = 0;
        for (Path page : pages()) {
            for (Matcher link = LINK.matcher(String.join("\n", text(page))); link.find(); links++) {
                if (!link.group(1).contains("://") && !leadsSomewhere(page, link.group(1))) {
                    dead.add(ROOT.relativize(page) + ": " + link.group(1));
                }
            }
        }
        assertThat(links).isGreaterThan(100);
        assertThat(dead).isEmpty();
    }

    @Test
    void theIndexOfRulesLeadsToThePageOfEachRule() throws IOException {
        List<String> rules = new ArrayList<>();
        for (Path page : pagesIn("docs/protocol")) {
            RULE.matcher(Files.readString(page)).results()
                    .forEach(rule -> rules.add(rule.group(1) + " " + page.getFileName()));
        }
        List<String> index = INDEX_ROW.matcher(Files.readString(ROOT.resolve("docs/protocol.md"))).results()
                .flatMap(row -> Stream.of(row.group(2).split(", ")).map(rule -> rule + " " + row.group(1))).toList();
        assertThat(index).hasSizeGreaterThan(50).containsExactlyInAnyOrderElementsOf(rules);
        assertThat(index).map(rule -> rule.substring(0, rule.indexOf(' '))).doesNotHaveDuplicates();
    }

    @Test
    void theIndexOfDecisionsHasEachByItsTitle() throws IOException {
        Path index = ROOT.resolve("docs/decisions/README.md");
        List<String> rows = new ArrayList<>();
        for (Path page : pagesIn("docs/decisions")) {
            if (!page.equals(index)) {
                rows.add(text(page).getFirst().replaceFirst("^# (\\d+)\\. (.+)$",
                        "| $1 | [$2](" + page.getFileName() + ") |"));
            }
        }
        assertThat(Files.readAllLines(index)).containsAll(rows);
    }

    /** A list of ten files says as little as none. */
    @Test
    void whereToLookNamesAtMostTwoPlaces() throws IOException {
        List<String> lines = Files.readAllLines(ROOT.resolve("docs/ARCHITECTURE.md"));
        List<String> rows = lines.subList(lines.indexOf("## Where to look"), lines.size()).stream()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| to change")).toList();
        assertThat(rows).hasSizeGreaterThan(20)
                .allSatisfy(row -> assertThat(LINK.matcher(row).results().count()).isBetween(1L, (long) BEGIN_IN_MAX));
    }

    /** {@code ClientPackagesIT} runs the examples, so the manuals show programs that work. */
    @ParameterizedTest
    @CsvSource({"typescript, ts, bank.ts", "python, python, bank.py"})
    void theManualOfAClientShowsItsWholeExample(String client, String language, String example) throws IOException {
        Path folder = ROOT.resolve("clients").resolve(client);
        assertThat(Files.readString(folder.resolve("README.md"))).contains(
                "\n```" + language + "\n" + Files.readString(folder.resolve("examples").resolve(example)) + "```\n");
    }

    private static List<Path> pages() throws IOException {
        // A walk through the clients would also find the pages of installed packages.
        List<Path> pages = new ArrayList<>(Stream.of("DRIVERS.md", "python/README.md", "typescript/README.md")
                .map(ROOT.resolve("clients")::resolve).toList());
        for (String role : List.of("acceptor", "proposer", "learner", "client", "replica")) {
            pages.add(ROOT.resolve(role + "-service/README.md"));
        }
        for (String folder : List.of("docs", "deploy")) {
            pages.addAll(pagesIn(folder));
        }
        try (Stream<Path> files = Files.list(ROOT)) {
            files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
        }
        return pages;
    }

    private static List<Path> pagesIn(String folder) throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
            return files.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    private static boolean leadsSomewhere(Path page, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
    }

    /** The lines of a page without its blocks of code. */
    private static List<String> text(Path page) throws IOException {
        List<String> text = new ArrayList<>();
        boolean code = false;
        for (String line : Files.readAllLines(page)) {
            if (CODE_FENCE.matcher(line).matches()) {
                code = !code;
            } else if (!code) {
                text.add(line);
            }
        }
        return text;
    }

    /** The anchors of headings, as GitHub and GitLab make them. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        for (String line : text(page)) {
            Matcher heading = HEADING.matcher(line);
            if (heading.matches()) {
                anchors.add(heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'));
            }
        }
        return anchors;
    }
}
