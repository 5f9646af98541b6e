// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.testkit.JavaShape;
import io.tapdb.testkit.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Goal: the docs match the code, and the checks find wrong claims. */
class DocsTest {
  private static final Path ROOT = Path.of(System.getProperty("tapdb.root"));

  /** Names in the docs that look like types of this project and are not. */
  private static final Set<String> OTHER_NAMES =
      Set.of(
          "GridFS",
          "TapDB",
          "MongoDB",
          "DuckDB",
          "RocksDB",
          "PostgreSQL",
          "PyMongo",
          "SeaweedFS",
          "MongoEngine",
          "LangChain",
          "Float32Array",
          "ReturnDocument",
          "WiredTiger",
          "ExternalDNS",
          "NodePort",
          "OpenShift",
          "ClusterIssuer",
          "ListBucket",
          "GetObject",
          "PutObject",
          "DeleteObject",
          "ListBucketMultipartUploads",
          "AbortMultipartUpload",
          "ListBucketVersions",
          "GetObjectVersion",
          "GetBucketObjectLockConfiguration",
          "GetObjectRetention",
          "PutObjectRetention",
          "NumericGreaterThan",
          "NoncurrentVersionExpiration",
          "NoncurrentDays",
          "ExpiredObjectDeleteMarker",
          "TigerBeetle",
          "FoundationDB",
          "MongoServerError",
          "MongoBulkWriteError",
          "TapServerError",
          "BigInt",
          "Buffer",
          "JetStream",
          "DolphinDB",
          "CockroachDB",
          "WordNet",
          "ActiveProcessorCount",
          "MaxDirectMemorySize",
          "MapDB",
          "Arena",
          "GraalJS",
          "QuickJS",
          "WebAssembly",
          "GeoJSON",
          "LineString",
          "GeometryCollection",
          "JavaScript",
          "ErrorProne",
          "NullAway",
          "GitHub",
          "MkDocs",
          "IntelliJ",
          "CycloneDX",
          "EdDSA",
          "MiB",
          "KiB",
          "GiB",
          "LocalServerChannel",
          "IllegalArgumentException",
          "IllegalStateException",
          "RetryableWriteError",
          "TransientTransactionError",
          "MongoNetworkError",
          "NaN",
          "Infinity",
          "January",
          "Jan",
          "Monday",
          "Mon",
          "ClusterToClusterMigrationInProgress",
          "DiskUseThresholdExceeded",
          "SystemOverloadedError",
          "RetryableError",
          "UnknownTransactionCommitResult",
          "NoWritesPerformed");

  /** A type that some file imports. */
  private static final String IMPORT = "(?m)^import (?:static )?[a-z0-9_.]+\\.([A-Z]\\w*)";

  /** Where commands are named: in a specification, or in the constructor of a shared class. */
  private static final String NAME_OF_COMMAND =
      "(?:CommandSpec\\.of|new \\w+Command)\\(\\s*\"(\\w+)\",";

  /** Error codes have names like those of types. */
  private static final String ERROR_CODES =
      "document/src/main/java/io/tapdb/document/ErrorCode.java";

  private static final String SECURITY_SETTINGS =
      "server/src/main/java/io/tapdb/server/config/SecuritySetting.java";

  private static final Set<String> PAGES_WITH_TYPES_OF_JAVASCRIPT =
      Set.of("docs/use/shell.md", "docs/reference/shell.md", "docs/use/javascript.md");

  private static List<Source> pages;
  private static Map<String, Set<String>> types;
  private static Set<String> others;

  @BeforeAll
  static void readPagesAndTypes() throws IOException {
    List<Source> sources = Source.under(ROOT);
    pages = sources.stream().filter(source -> source.path().endsWith(".md")).toList();
    types = Docs.types(JavaShape.of(sources.stream().filter(Source::isJava).toList()));
    others = new TreeSet<>(OTHER_NAMES);
    sources.stream()
        .filter(Source::isJava)
        .forEach(source -> others.addAll(Docs.found(source, IMPORT)));
    others.addAll(Docs.found(source(ERROR_CODES), "\"([A-Z]\\w*)\""));
    others.addAll(Docs.found(source("dist/helm/tapdb/files/alerts.yaml"), "alert: (\\w+)"));
    others.removeAll(types.keySet());
  }

  private static Source source(String path) throws IOException {
    return new Source(path, Files.readAllLines(ROOT.resolve(path)));
  }

  @Test
  void everyTypeAndMethodInTheDocsExists() {
    assertThat(pages).hasSizeGreaterThan(10);
    List<String> wrong = new ArrayList<>();
    pages.stream()
        .filter(page -> !PAGES_WITH_TYPES_OF_JAVASCRIPT.contains(page.path()))
        .forEach(page -> wrong.addAll(Docs.unknownTypes(page, types, others)));
    assertThat(wrong).isEmpty();
  }

  @Test
  void eachStepOfTheWriteAndReadPathNamesItsClass() throws IOException {
    Source architecture = source("ARCHITECTURE.md");
    for (String heading : List.of("## The way of a write", "## The way of a read")) {
      assertThat(Docs.steps(architecture, heading)).as(heading).hasSizeGreaterThan(6);
      assertThat(Docs.unknownSteps(architecture, heading, types)).isEmpty();
    }
  }

  @Test
  void everyLinkHasATarget() throws IOException {
    for (Source page : pages) {
      for (String link : Docs.links(page)) {
        String[] parts = link.split("#");
        String target =
            parts[0].isEmpty() ? page.path() : Path.of(page.directory(), parts[0]).toString();
        assertThat(ROOT.resolve(target)).as(page.path()).exists();
        if (parts.length > 1) {
          assertThat(Docs.anchors(source(target)))
              .as("%s in %s", link, page.path())
              .contains(parts[1]);
        }
      }
    }
  }

  /** The site lists the decision records by their directory. */
  @Test
  void everyPageOfTheManualIsInTheNavigationOfTheSite() throws IOException {
    Set<String> manual = new TreeSet<>();
    pages.stream()
        .map(Source::path)
        .filter(path -> path.matches("[^/]+|docs/(?!adr/).+"))
        .forEach(manual::add);
    Set<String> listed = Docs.found(source("dist/site/mkdocs.yml"), "(?m) (\\S+\\.md)$");
    assertSame("dist/site/mkdocs.yml: an entry in nav", listed, manual);
  }

  @Test
  void everyDecisionRecordHasAllSections() {
    List<Source> decisions =
        pages.stream().filter(page -> page.path().startsWith("docs/adr/")).toList();
    assertThat(decisions).hasSizeGreaterThan(6);
    for (Source decision : decisions) {
      assertThat(decision.path()).matches("docs/adr/\\d{4}-[a-z0-9-]+\\.md");
      assertThat(decision.text())
          .as(decision.path())
          .containsIgnoringCase("context")
          .containsIgnoringCase("decision")
          .containsIgnoringCase("rejected")
          .containsIgnoringCase("consequences");
    }
  }

  @Test
  void everyPublicClassOfTheDriverIsShown() throws IOException {
    Set<String> classes = new TreeSet<>();
    for (Source code : Source.under(ROOT.resolve("driver/src/main/java/io/tapdb/driver"))) {
      if (code.isJava() && code.directory().isEmpty()) {
        classes.addAll(Docs.found(code, "(?m)^public [a-z -]*(?:class|record|enum) (\\w+)"));
      }
    }
    assertThat(classes).contains("TapClient", "TapWriteResult", "TapReadConcern", "TapQuery");
    Set<String> shown = new TreeSet<>();
    for (String page : List.of("docs/use/driver.md", "docs/reference/java-driver.md")) {
      shown.addAll(Docs.found(source(page), "\\b(Tap[A-Z]\\w+)"));
    }
    assertThat(shown).containsAll(classes);
  }

  @Test
  void theSampleIsTheProgramOfTheReadmeWithTheVersionOfToday() throws IOException {
    String sample = source("driver/sample/src/main/java/Sample.java").text();
    assertThat(sample.replaceAll("(?m)^ +", ""))
        .contains(Docs.blocks(source("README.md"), "java").getFirst().replaceAll("(?m)^ +", ""));
    Set<String> version = Docs.found(source("driver/pom.xml"), "(?s)<parent>.*<version>(.*?)</");
    for (String page : List.of("README.md", "docs/use/driver.md", "driver/sample/pom.xml")) {
      assertThat(Docs.found(source(page), "tapdb-driver(?:</artifactId>\\s*<version>|:)([\\w.-]+)"))
          .as(page)
          .isEqualTo(version);
    }
    for (String page :
        List.of("README.md", "docs/use/embedded.md", "examples/embedded-junit/pom.xml")) {
      assertThat(
              Docs.found(source(page), "tapdb-embedded(?:</artifactId>\\s*<version>|:)([\\w.-]+)"))
          .as(page)
          .isEqualTo(version);
    }
  }

  @Test
  void everyOptionOfStartIsDescribed() throws IOException {
    Set<String> options = new TreeSet<>();
    for (Source code : Source.under(ROOT.resolve("server/src/main/java/io/tapdb/server"))) {
      if (code.path().equals("StartCommand.java") || code.path().endsWith("Options.java")) {
        options.addAll(Docs.found(code, "(?:names = |\\{|, )\"(--\\w+)\""));
      }
    }
    options.addAll(Docs.found(source(SECURITY_SETTINGS), "\"(--\\w+)\""));
    options.add("--noauth");
    assertThat(options).contains("--dbpath", "--port", "--setParameter");
    assertDescribed("docs/reference/configuration.md", "## Options of start", options);
  }

  @Test
  void everyOptionOfTheToolsIsDescribed() throws IOException {
    Set<String> options = new TreeSet<>();
    for (Source tool : Source.under(ROOT.resolve("shell/src/main"))) {
      if (tool.isJava()) {
        options.addAll(Docs.found(tool, "names = \"(--[\\w-]+)\""));
      }
    }
    assertThat(options).contains("--eval", "--collection");
    assertThat(Docs.firstColumn(source("docs/reference/tools.md"))).containsAll(options);
  }

  @Test
  void everyKeyOfTheConfigurationFileIsDescribed() throws IOException {
    Source code = source("server/src/main/java/io/tapdb/server/config/ConfigKeys.java");
    Set<String> keys = Docs.found(code, "\"([a-z]\\w+(?:\\.\\w+)+)\"");
    assertThat(keys).contains("storage.dbPath", "systemLog.destination");
    keys.addAll(Docs.found(source(SECURITY_SETTINGS), "\"([a-z]\\w+(?:\\.\\w+)+)\""));
    Source ignored = source("server/src/main/java/io/tapdb/server/config/IgnoredKeys.java");
    keys.addAll(Docs.found(ignored, "\"([a-z]\\w+(?:\\.\\w+)+)\""));
    keys.add("setParameter.NAME");
    assertDescribed("docs/reference/configuration.md", "## Configuration file", keys);
  }

  @Test
  void everyParameterIsDescribed() throws IOException {
    Source code = source("replica/src/main/java/io/tapdb/replica/parameter/Parameters.java");
    Set<String> names = Docs.found(code, "Parameter\\.\\w+\\(\\s*\"(\\w+)\"");
    assertThat(names).contains("ttlMonitorSleepSecs", "syncdelay");
    assertDescribed("docs/reference/configuration.md", "## Parameters", names);
  }

  @Test
  void everyCommandIsDescribedWithItsFields() throws IOException {
    Source page = source("docs/reference/commands.md");
    Set<String> described = Docs.found(page, "(?m)^### (\\w+)$");
    Set<String> commands = new TreeSet<>();
    for (Source code : Source.under(ROOT.resolve("commands/src/main"))) {
      for (String name : Docs.found(code, NAME_OF_COMMAND)) {
        commands.add(name);
        Set<String> fields = fields(code);
        if (!fields.isEmpty() && described.contains(name)) {
          assertDescribed("docs/reference/commands.md", "### " + name, fields);
        }
      }
    }
    assertThat(commands).contains("insert", "find", "validate");
    assertSame("docs/reference/commands.md: a section \"### NAME\"", described, commands);
  }

  /** The table below a heading must have a row for each of these names, and no others. */
  private static void assertDescribed(String page, String heading, Set<String> inCode)
      throws IOException {
    String where = page + ", " + heading + ": a row";
    assertSame(where, Docs.firstColumn(source(page), heading), inCode);
  }

  private static void assertSame(String what, Set<String> described, Set<String> inCode) {
    Set<String> missing = new TreeSet<>(inCode);
    missing.removeAll(described);
    assertThat(missing).as(what + " is missing for these names: add it").isEmpty();
    Set<String> gone = new TreeSet<>(described);
    gone.removeAll(inCode);
    assertThat(gone).as(what + " is about a name that the code does not have: delete it").isEmpty();
  }

  /** The fields of a command, from its constant {@code FIELDS}. */
  private static Set<String> fields(Source code) {
    Set<String> fields = new TreeSet<>();
    for (String list : Docs.found(code, "(?s) FIELDS =\\s*Set\\.of\\((.*?)\\);")) {
      fields.addAll(Docs.found(new Source("", list.lines().toList()), "\"(\\w+)\""));
    }
    return fields;
  }

  @Test
  void wrongClaimsAreFound() {
    Map<String, Set<String>> known = Map.of("CommitLane", Set.of("submit"));
    Source page =
        new Source(
            "a.md",
            List.of("`CommitLane.submit`, RocksDB, CommitLane.go, GoneLane, `Gone`, a/Path"));
    assertThat(Docs.unknownTypes(page, known, Set.of("RocksDB")))
        .containsExactly(
            "a.md names CommitLane.go, a method that does not exist: correct the page",
            "a.md names GoneLane, a type that does not exist: correct the page",
            "a.md names Gone, a type that does not exist: correct the page");
    String margin = " ".repeat(19);
    Source drawn =
        new Source(
            "a.md",
            List.of("# W", "```", margin + "CommitLane.submit  hands", margin + "Gone  x", "```"));
    assertThat(Docs.steps(drawn, "# W")).containsExactly("CommitLane", "Gone");
    assertThat(Docs.unknownSteps(drawn, "# W", known)).hasSize(1);
    Source table = new Source("a.md", List.of("## A", "| `x`, `y` | `z` |", "## B", "| `w` | |"));
    assertThat(Docs.firstColumn(table, "## A")).containsExactly("x", "y");
    assertThat(Docs.firstColumn(table)).containsExactly("w", "x", "y");
    Source links = new Source("a.md", List.of("[a](b.md#c) [d](https://e) [f](g/h.md)"));
    assertThat(Docs.links(links)).containsExactly("b.md#c", "g/h.md");
    Source headings =
        new Source(
            "a.md", List.of("## The `$out`, once", "```", "# no", "```", "<a id=\"old\"></a>"));
    assertThat(Docs.anchors(headings)).containsExactly("old", "the-out-once");
  }
}
