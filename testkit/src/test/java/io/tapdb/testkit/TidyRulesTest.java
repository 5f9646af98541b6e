// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Goal: each rule finds its violations and nothing else. Method: a bad and a good sample. */
class TidyRulesTest {
  private static final String LICENSE = "// SPDX-License-Identifier: Apache-2.0\n";
  private static final String GOOD =
      LICENSE
          + """
          package a;

          /** A thing that is good. */
          public final class Good {
            @Override
            public String toString() {
              return "good";
            }
          }
          """;

  private static Source main(String text) {
    return new Source("oplog/src/main/java/a/Sample.java", text.lines().toList());
  }

  private static Source test(String text) {
    return new Source("oplog/src/test/java/a/SampleTest.java", text.lines().toList());
  }

  private static List<String> shape(Source source) throws IOException {
    return TidyRules.shape(JavaShape.of(List.of(source)).get(0));
  }

  @Test
  void aGoodFilePassesAllRules() throws IOException {
    assertThat(TidyRules.file(main(GOOD))).isEmpty();
    assertThat(TidyRules.words(main(GOOD))).isEmpty();
    assertThat(shape(main(GOOD))).isEmpty();
  }

  /** The samples have an underscore, or this file would break the rule. */
  @Test
  void pathsOutOfTheProjectAreFound() {
    for (String sample :
        List.of(
            "Released.ROOT_.resolveSibling(\"data\")",
            "PROJECT_\n    .getParent()",
            "ROOT_.resolve(\"../data\")",
            "Path.of(System.getProperty(\"tapdb.root\")_, \"../data\")",
            "System.getProperty(\"tapdb.root\")_ + \"/../data\"",
            "data=$root_/../data")) {
      String text = sample.replace("_", "");
      assertThat(TidyRules.outside(test(text))).as(text).hasSize(1);
      assertThat(TidyRules.outside(new Source(".ci/run", text.lines().toList()))).isEmpty();
    }
    assertThat(TidyRules.outside(test("ROOT.resolve(\"docs\").resolveSibling(\"dist\")")))
        .isEmpty();
  }

  @Test
  void longFilesAreFound() {
    String longMain = LICENSE + "\n".repeat(TidyRules.MAIN_LINES);
    assertThat(TidyRules.file(main(longMain))).singleElement().asString().contains("501 lines");
    assertThat(TidyRules.file(test(longMain))).isEmpty();
    String longTest = LICENSE + "\n".repeat(TidyRules.TEST_LINES);
    assertThat(TidyRules.file(test(longTest))).singleElement().asString().contains("801 lines");
    Source safety =
        new Source("election/src/main/java/a/VoteRules.java", longMain.lines().limit(251).toList());
    assertThat(TidyRules.file(safety)).singleElement().asString().contains("limit is 250");
  }

  @Test
  void aMissingLicenseIsFound() {
    assertThat(TidyRules.file(main("package a;\n"))).hasSize(1);
    assertThat(TidyRules.file(main(""))).hasSize(1);
  }

  @Test
  void anEmptyCatchBlockIsFound() {
    String swallowed = LICENSE + "try {\n} catch (Exception gone) {\n}\n";
    assertThat(TidyRules.file(main(swallowed))).hasSize(1);
    String explained = LICENSE + "try {\n} catch (Exception gone) {\n // it has ended\n}\n";
    assertThat(TidyRules.file(main(explained))).isEmpty();
  }

  @Test
  void longMethodsAndManyParametersAreFound() throws IOException {
    String body = "x++;\n".repeat(TidyRules.METHOD_LINES - 1);
    String fits = "class A {\nint x;\nvoid f() {\n" + body.substring(5) + "}\n}\n";
    assertThat(shape(main(fits))).isEmpty();
    String tooLong = "class A {\nint x;\nvoid f() {\n" + body + "}\n}\n";
    assertThat(shape(main(tooLong))).singleElement().asString().contains("f has 61 lines");
    String text = "\"\"\"\n" + "x++\n".repeat(TidyRules.METHOD_LINES) + "\"\"\"";
    assertThat(shape(main("class A {\nvoid f() {\nString s = " + text + ";\n}\n}\n"))).isEmpty();
    String six = "class A { void a(int a, int b, int c, int d, int e, int f) {} }";
    assertThat(shape(main(six))).isEmpty();
    String seven = "class A { void a(int a, int b, int c, int d, int e, int f, int g) {} }";
    assertThat(shape(main(seven))).singleElement().asString().contains("7 parameters");
    assertThat(shape(main(seven.replace("void a", "A")))).as("a constructor").isEmpty();
  }

  @Test
  void vagueNamesAreFound() throws IOException {
    for (String end : List.of("Manager", "Helper", "Helpers", "Util", "Utils", "Impl")) {
      assertThat(shape(main("class Log" + end + " {}"))).as(end).hasSize(1);
      assertThat(shape(test("enum A { A; record Log" + end + "() {} }"))).as(end).hasSize(1);
    }
    assertThat(shape(main("class Implementor {}"))).isEmpty();
  }

  @Test
  void publicTypesWithoutAUsefulJavadocAreFound() throws IOException {
    assertThat(shape(main("public class A {}"))).hasSize(1);
    assertThat(shape(main("/** @since 1 */ public enum A {}"))).hasSize(1);
    assertThat(shape(main("/** This is what adds. */ public record A() {}"))).hasSize(1);
    assertThat(shape(main("/** A thing */ public interface A {}"))).hasSize(1);
    assertThat(shape(main("/** A fine thing. */ public interface A { record B() {} }"))).hasSize(1);
    assertThat(shape(main("/** A fine thing. */ public class A { public enum B {} }"))).hasSize(1);
    assertThat(shape(main("/** A fine thing. */ public class A { enum B {} }"))).isEmpty();
    assertThat(shape(main("class A { public enum B {} }"))).isEmpty();
    assertThat(shape(test("public class A {}"))).isEmpty();
  }

  @Test
  void sleepsAndDisabledTestsAreFound() throws IOException {
    String sleeping = "class A { void f() { Thread.sleep(1); TimeUnit.DAYS.sleep(1); } }";
    assertThat(shape(test(sleeping))).hasSize(2);
    assertThat(shape(main(sleeping))).isEmpty();
    assertThat(shape(test("class A { void f() { LockSupport.parkNanos(1); } }"))).hasSize(1);
    assertThat(shape(test("class A { @Disabled @Test void f() {} }"))).hasSize(1);
    assertThat(shape(test("@org.junit.jupiter.api.DisabledOnOs(MAC) class A {}"))).hasSize(1);
  }

  @Test
  void wordsThatMustNotBePublishedAreFound() {
    for (String mark : TidyRules.UNFINISHED) {
      assertThat(TidyRules.words(main("// " + mark + ": more"))).as(mark).hasSize(1);
      assertThat(TidyRules.words(main("// an" + mark + "s: more"))).as(mark).isEmpty();
    }
    for (String directory : TidyRules.MACHINE_DIRECTORIES) {
      assertThat(TidyRules.words(main("read(\"" + directory + "a\")"))).as(directory).hasSize(1);
      assertThat(TidyRules.words(main("read(\"/src" + directory + "a\")"))).as(directory).isEmpty();
    }
    for (String registry : TidyRules.REGISTRIES) {
      assertThat(TidyRules.words(main("https://" + registry + "org"))).as(registry).hasSize(1);
    }
    assertThat(TidyRules.words(main("// see iss" + "ue 7"))).hasSize(1);
    Source pom = new Source("pom.xml", List.of("<project>", "<reposi" + "tory>", "</project>"));
    assertThat(TidyRules.words(pom)).hasSize(1);
  }

  @Test
  void packagesWithoutDescriptionAreFound() {
    Source described = new Source("oplog/src/main/java/a/package-info.java", List.of());
    Source onlyTests = new Source("oplog/src/test/java/b/OtherTest.java", List.of());
    assertThat(TidyRules.packages(List.of(main(GOOD), test(GOOD)))).hasSize(1);
    assertThat(TidyRules.packages(List.of(main(GOOD), described, test(GOOD)))).isEmpty();
    assertThat(TidyRules.packages(List.of(main(GOOD), described, onlyTests))).hasSize(1);
  }

  @Test
  void unknownFilesAndMissingDocsInTheRootDirectoryAreFound() {
    Set<String> names = new TreeSet<>(TidyRules.ROOT_DOCS);
    names.addAll(List.of("engine", "tapdb", "docs", "pom.xml", ".ci", "target"));
    assertThat(TidyRules.rootDirectory(names)).isEmpty();
    names.add("scratch.txt");
    names.remove("LICENSE");
    assertThat(TidyRules.rootDirectory(names))
        .containsExactly(
            "scratch.txt does not belong in the root directory: move it, or add it to"
                + " TidyRules.MODULES",
            "LICENSE is missing in the root directory: restore it");
  }
}
