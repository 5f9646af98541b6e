// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a program compiled against the released driver runs with this one. Method: the public
 * classes are compared with those of the last release. {@code -Dreleased=rewrite} stores the
 * current classes as those of the last release, if they are compatible with it.
 */
class ReleasedClassesTest {
  private static final boolean REWRITE = "rewrite".equals(System.getProperty("released"));
  private static final Path RELEASED =
      Path.of(System.getProperty("tapdb.root"), "driver/src/test/resources/released/driver.jar");

  @TempDir private Path directory;

  @Test
  void programsThatWereCompiledAgainstTheReleasedDriverRun() throws Exception {
    Path today = directory.resolve("today.jar");
    ApiJar.write(classes(), method -> true, today);
    assertThat(broken(RELEASED, today)).isEmpty();
    if (REWRITE) {
      Files.copy(today, RELEASED, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  @Test
  void aMethodThatIsMissingIsNoticed() throws Exception {
    Path less = directory.resolve("less.jar");
    ApiJar.write(classes(), method -> !method.equals("insertOne"), less);
    assertThat(broken(RELEASED, less)).contains("REMOVED METHOD", "TapCollection", "insertOne(");
  }

  private static Path classes() throws URISyntaxException {
    return Path.of(TapClient.class.getResource("TapClient.class").toURI()).getParent();
  }

  /** Incompatible changes from the old classes to the new ones; empty if there are none. */
  private static String broken(Path old, Path today) throws IOException {
    JarArchiveComparatorOptions how = new JarArchiveComparatorOptions();
    how.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
    List<JApiClass> classes =
        new JarArchiveComparator(how)
            .compare(
                new JApiCmpArchive(old.toFile(), "released"),
                new JApiCmpArchive(today.toFile(), "today"));
    if (classes.stream().allMatch(JApiClass::isBinaryCompatible)) {
      return "";
    }
    Options shown = Options.newDefault();
    shown.setOutputOnlyBinaryIncompatibleModifications(true);
    new OutputFilter(shown).filter(classes);
    return new StdoutOutputGenerator(shown, classes).generate();
  }
}
