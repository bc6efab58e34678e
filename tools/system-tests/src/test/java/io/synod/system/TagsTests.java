package io.synod.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.system.support.Synod;
import io.synod.system.support.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Running the areas that the manual lists, one after the other, runs each system test once. */
class TagsTests {

    private static List<String> areasOf(Class<?> test) {
        return Stream.of(test.getAnnotationsByType(Tag.class)).map(Tag::value)
                .filter(tag -> !tag.equals(Tags.MAIN_PATH) && !tag.equals(Tags.SLOW)).toList();
    }

    @Test
    void eachSystemTestLiesInThePackageOfOneAreaThatIsDocumented() throws IOException {
        List<Class<?>> tests = ReflectionSupport.findAllClassesInPackage(TagsTests.class.getPackageName(), _ -> true,
                name -> name.endsWith("IT"));
        assertThat(tests).isNotEmpty().allSatisfy(test -> assertThat(areasOf(test)).as(test.getName()).hasSize(1));

        assertThat(tests).allSatisfy(test -> assertThat(test.getName())
                .startsWith(TagsTests.class.getPackageName() + "." + areasOf(test).getFirst() + "."));

        Set<String> areas = tests.stream().map(test -> areasOf(test).getFirst()).collect(Collectors.toSet());
        String page = Files.readString(Synod.root().resolve("docs/internals/running-tests.md"));
        assertThat(areas).allSatisfy(area -> assertThat(page).contains("\n| `" + area + "` |"));
    }
}
