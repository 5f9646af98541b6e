// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Goal: every file of the project keeps the rules of {@link TidyRules}. */
class TidyTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));

  /** The packages of main code that NullAway does not check. The number may only fall. */
  private static final int UNMARKED_PACKAGES = 235;

  private static List<Source> sources;
  private static List<JavaShape> shapes;

  @BeforeAll
  static void readEverything() throws IOException {
    sources = Source.under(ROOT);
    shapes = JavaShape.of(sources.stream().filter(Source::isJava).toList());
  }

  @Test
  void filesAreShortAndLicensed() {
    assertThat(all(sources.stream().filter(Source::isJava).map(TidyRules::file))).isEmpty();
  }

  @Test
  void methodsAndTypesKeepTheRules() {
    assertThat(all(shapes.stream().map(TidyRules::shape))).isEmpty();
  }

  @Test
  void noFileSaysThatItIsUnfinishedOrNamesAMachine() {
    assertThat(all(sources.stream().map(TidyRules::words))).isEmpty();
  }

  @Test
  void noFileNamesADirectoryOutsideTheProject() {
    assertThat(all(sources.stream().map(TidyRules::outside))).isEmpty();
  }

  @Test
  void everyPackageIsDescribed() {
    assertThat(TidyRules.packages(sources)).isEmpty();
  }

  @Test
  void newPackagesAreNullChecked() {
    long unmarked =
        sources.stream()
            .filter(source -> source.isMain() && source.path().endsWith("/package-info.java"))
            .filter(source -> !source.lines().contains("@NullMarked"))
            .count();
    assertThat(unmarked)
        .as(
            "packages without @NullMarked: annotate a new one, or lower the number if it has fallen")
        .isEqualTo(UNMARKED_PACKAGES);
  }

  @Test
  void theRootDirectoryHasOnlyModulesAndDocs() throws IOException {
    try (Stream<Path> entries = Files.list(ROOT)) {
      Set<String> names =
          entries.map(path -> path.getFileName().toString()).collect(Collectors.toSet());
      assertThat(TidyRules.rootDirectory(names)).isEmpty();
      assertThat(names).containsAll(TidyRules.MODULES);
    }
  }

  private static List<String> all(Stream<List<String>> found) {
    return found.flatMap(List::stream).toList();
  }
}
