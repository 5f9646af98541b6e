// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rules for text files and for the shape of the code. Each rule returns one message for each
 * violation: where it is, what is wrong, and what to do.
 *
 * <p>Forbidden words are put together from halves, so that this file does not break its own rules.
 */
final class TidyRules {
  static final int MAIN_LINES = 500;
  static final int TEST_LINES = 800;
  static final int SAFETY_LINES = 250;
  static final int METHOD_LINES = 60;
  static final int PARAMETERS = 6;

  static final Set<String> MODULES =
      Set.of(
          ("testkit proto document oplog engine election flowcontrol mirrorreads replica server"
                  + " links backup commands script search embedded driver shell backupstore tools"
                  + " invariant sim harness perf acceptance dist")
              .split(" "));

  static final List<String> ROOT_DOCS =
      List.of(
          "README.md",
          "ARCHITECTURE.md",
          "CHANGELOG.md",
          "CONTRIBUTING.md",
          "SECURITY.md",
          "LICENSE");

  private static final Set<String> OTHER_ROOT_FILES =
      Set.of("docs", "examples", "tapdb", "mvnw", "pom.xml", "target");

  /** Marks of unfinished work. */
  static final List<String> UNFINISHED =
      List.of(
          "TO" + "DO", "FIX" + "ME", "XX" + "X", "HA" + "CK", "for" + " now", "simpli" + "fied");

  /** Directories that exist on one machine only. */
  static final List<String> MACHINE_DIRECTORIES =
      List.of("/wo" + "rk/", "/ro" + "ot/", "/ho" + "me/", "/Us" + "ers/", "/tmp" + "/wt");

  static final List<String> REGISTRIES =
      List.of("nex" + "us.", "arti" + "factory", "jf" + "rog", "repo1." + "maven");

  private static final String LICENSE_LINE = "// SPDX-License-Identifier: Apache-2.0";

  /** Classes that replication depends on for safety; they must be short enough to review whole. */
  private static final Set<String> SAFETY = Set.of("VoteRules", "Divergence", "Quorum");

  private static final Pattern VAGUE_NAMES = Pattern.compile("(Manager|Helpers?|Utils?|Impl)$");
  private static final Pattern EMPTY_CATCH = Pattern.compile("catch \\([^)]*\\) *\\{\\s*}");
  private static final Pattern REPOSITORIES =
      Pattern.compile("<(repository|pluginRepository|mirror|distributionManagement)>");
  private static final Pattern ISSUE_NUMBERS = Pattern.compile("(?i)\\bissue #?\\d");

  /** A path that leaves the project's directory, in Java or in a script. */
  private static final Pattern OUTSIDE =
      Pattern.compile(
          "(\\b(ROOT|PROJECT)|\"tapdb\\.root\"\\)+|\\$\\{?root}?)"
              + "(\\s*\\.(resolveSibling|getParent)\\(|(\\s*\\.resolve\\(|,|\\s*\\+)?\\s*\"?/?\\.\\.[/\"])");

  private static final Pattern SENTENCE = Pattern.compile("(?s)(.*?\\.)(?:\\s|$).*");
  private static final Pattern EMPTY_SENTENCE =
      Pattern.compile("(?i)(this|class|interface|represents|implementation of|the class)\\b.*");

  private TidyRules() {}

  /** Words in a file that must not be published. */
  static List<String> words(Source source) {
    List<String> found = new ArrayList<>();
    for (int i = 0; i < source.lines().size(); i++) {
      String line = source.lines().get(i);
      String where = source.path() + ":" + (i + 1) + " ";
      for (String mark : UNFINISHED) {
        if (line.contains(mark) && Pattern.compile("\\b" + mark + "\\b").matcher(line).find()) {
          found.add(where + "says \"" + mark + "\": finish the work or remove the remark");
        }
      }
      for (String directory : MACHINE_DIRECTORIES) {
        if (containsDirectory(line, directory)) {
          found.add(
              where + "names " + directory + ", a directory of one machine: use a relative path");
        }
      }
      for (String registry : REGISTRIES) {
        if (line.contains(registry)) {
          found.add(
              where + "names the registry " + registry + ": configure it outside the project");
        }
      }
      if (ISSUE_NUMBERS.matcher(line).find()) {
        found.add(where + "refers to an issue by number: write down what readers need to know");
      }
    }
    if (source.path().endsWith(".xml") && REPOSITORIES.matcher(source.text()).find()) {
      found.add(source.path() + " configures a repository: move that to Maven's settings.xml");
    }
    return found;
  }

  /** Whether a path in the line begins with this directory: {@code /src/work/} does not count. */
  private static boolean containsDirectory(String line, String directory) {
    int at = line.indexOf(directory);
    return at == 0 || (at > 0 && !Character.isLetterOrDigit(line.charAt(at - 1)));
  }

  /** Paths from the project's directory to one outside it. Only the scripts of CI may have such. */
  static List<String> outside(Source source) {
    if (source.path().startsWith(".ci/")) {
      return List.of();
    }
    return OUTSIDE
        .matcher(source.text())
        .results()
        .map(
            found ->
                source.path()
                    + " leaves the project by "
                    + found.group()
                    + ": take the directory from a variable, which .ci/outside.sh may set")
        .toList();
  }

  /** Violations of a Java file as a whole. */
  static List<String> file(Source source) {
    List<String> found = new ArrayList<>();
    String name = source.path().replaceAll(".*/|\\.java$", "");
    int limit = source.isTest() ? TEST_LINES : MAIN_LINES;
    if (SAFETY.contains(name)) {
      limit = SAFETY_LINES;
    }
    int size = source.lines().size();
    if (size > limit) {
      found.add(source.path() + " has " + size + " lines, the limit is " + limit + ": split it");
    }
    if (size == 0 || !source.lines().get(0).equals(LICENSE_LINE)) {
      found.add(source.path() + " lacks the license: make its first line " + LICENSE_LINE);
    }
    if (EMPTY_CATCH.matcher(source.text()).find()) {
      found.add(
          source.path()
              + " has an empty catch block: handle the exception, or explain in a comment why it"
              + " can be ignored");
    }
    return found;
  }

  /** Violations of the methods, types and calls of a Java file. */
  static List<String> shape(JavaShape shape) {
    List<String> found = new ArrayList<>();
    String path = shape.source().path();
    for (JavaShape.Method method : shape.methods()) {
      String where = path + " method " + method.name() + " has ";
      if (method.lines() > METHOD_LINES) {
        found.add(where + method.lines() + " lines, the limit is " + METHOD_LINES + ": split it");
      }
      if (method.parameters() > PARAMETERS && !method.isConstructor()) {
        found.add(
            where
                + method.parameters()
                + " parameters, the limit is "
                + PARAMETERS
                + ": group some in a record");
      }
    }
    shape.types().forEach(type -> found.addAll(type(shape.source(), type)));
    for (JavaShape.Use use : shape.uses()) {
      String where = path + ":" + use.line() + " ";
      if (shape.source().isTest() && !use.text().startsWith("@")) {
        found.add(where + "sleeps: wait for a condition with Eventually instead");
      }
      if (use.text().matches("@(.*\\.)?(Disabled|Ignore)\\w*")) {
        found.add(where + "disables a test with " + use.text() + ": repair or delete the test");
      }
    }
    return found;
  }

  private static List<String> type(Source source, JavaShape.Type type) {
    List<String> found = new ArrayList<>();
    String where = source.path() + " type " + type.name() + " ";
    if (VAGUE_NAMES.matcher(type.name()).find()) {
      found.add(where + "has a vague name: say in the name what it does");
    }
    if (type.isPublic() && !source.isTest() && !describesType(type.doc())) {
      found.add(
          where
              + "needs a Javadoc whose first sentence says what it is; it is now \""
              + firstSentence(type.doc())
              + "\"");
    }
    return found;
  }

  /** Whether the first sentence of a Javadoc says more than that this is a class. */
  static boolean describesType(String doc) {
    String sentence = firstSentence(doc);
    return sentence.split("\\s+").length >= 3 && !EMPTY_SENTENCE.matcher(sentence).matches();
  }

  private static String firstSentence(String doc) {
    Matcher sentence = SENTENCE.matcher(doc.strip());
    return sentence.matches() ? sentence.group(1).replaceAll("\\s+", " ") : "";
  }

  /**
   * Packages that have no description, in the main tree or, if only tests use them, in that. The
   * unnamed package, where samples for users are, cannot have one.
   */
  static List<String> packages(List<Source> sources) {
    Map<String, Boolean> described = new TreeMap<>();
    Set<String> inMain = new TreeSet<>();
    for (Source source : sources) {
      if (source.isJava() && !source.directory().endsWith("/java")) {
        described.merge(
            source.directory(), source.path().endsWith("/package-info.java"), Boolean::logicalOr);
        if (source.isMain()) {
          inMain.add(packageOf(source.directory()));
        }
      }
    }
    List<String> found = new ArrayList<>();
    described.forEach(
        (directory, isDescribed) -> {
          boolean isDescribedInMain =
              !directory.contains("/src/main/") && inMain.contains(packageOf(directory));
          if (!isDescribed && !isDescribedInMain) {
            found.add(directory + " has no package-info.java: add one that says what it is for");
          }
        });
    return found;
  }

  private static String packageOf(String directory) {
    return directory.replaceAll(".*/java/", "");
  }

  /** Files in the root directory that do not belong there, and docs that are missing. */
  static List<String> rootDirectory(Set<String> names) {
    List<String> found = new ArrayList<>();
    for (String name : names) {
      if (!name.startsWith(".")
          && !MODULES.contains(name)
          && !ROOT_DOCS.contains(name)
          && !OTHER_ROOT_FILES.contains(name)) {
        found.add(
            name
                + " does not belong in the root directory: move it, or add it to TidyRules.MODULES");
      }
    }
    for (String doc : ROOT_DOCS) {
      if (!names.contains(doc)) {
        found.add(doc + " is missing in the root directory: restore it");
      }
    }
    return found;
  }
}
