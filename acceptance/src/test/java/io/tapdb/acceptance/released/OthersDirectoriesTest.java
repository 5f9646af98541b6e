// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: nodes, sets and backups that other people created with a release open completely. Method:
 * the archives in the directory that {@code RELEASED_DIRECTORIES} names are opened and compared
 * with what is {@link Expected}. A set is started twice, the second time with access control if it
 * has users. Its members have fixed ports, so only one such test can run at a time.
 */
@Tag("full")
class OthersDirectoriesTest {
  private static final String OTHERS = System.getenv().getOrDefault("RELEASED_DIRECTORIES", "");
  private static final String ENDING = ".tar.xz";

  @TempDir private Path directory;

  @BeforeAll
  static void needsTheArchives() {
    assumeFalse(OTHERS.isEmpty(), "RELEASED_DIRECTORIES names no directory");
  }

  private static List<Path> archives(String kind) throws IOException {
    try (Stream<Path> all = Files.walk(Path.of(OTHERS).toRealPath())) {
      return all.filter(each -> each.toString().endsWith(ENDING) && name(each).startsWith(kind))
          .sorted()
          .toList();
    }
  }

  /** Those whose expectations have the form of 0.8.0 and later, or the others. */
  private static List<Path> archives(String kind, boolean namesMoments) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path archive : archives(kind)) {
      if (new Expected(archive.getParent()).namesMoments() == namesMoments) {
        found.add(archive);
      }
    }
    return found;
  }

  static List<Path> nodes() throws IOException {
    return archives("node");
  }

  static List<Path> sets() throws IOException {
    return archives("set", false);
  }

  static List<Path> setsWithMoments() throws IOException {
    return archives("set", true);
  }

  static List<Path> backups() throws IOException {
    return archives("backup", false);
  }

  static List<Path> backupsWithMoments() throws IOException {
    return archives("backup", true);
  }

  static List<Path> releases() throws IOException {
    return archives("").stream().map(Path::getParent).distinct().toList();
  }

  private static String name(Path archive) {
    return archive.getFileName().toString().replace(ENDING, "");
  }

  private Expected unpack(Path archive) throws Exception {
    Process tar =
        new ProcessBuilder("tar", "-xJf", archive.toString(), "-C", directory.toString())
            .inheritIO()
            .start();
    assertThat(tar.waitFor()).isZero();
    return new Expected(archive.getParent());
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("releases")
  void nothingThatIsExpectedGoesUnchecked(Path release) throws IOException {
    Expected expected = new Expected(release);
    if (expected.namesMoments()) {
      ExpectedKeys.check(expected);
      return;
    }
    Set<String> opened = new TreeSet<>();
    Stream.concat(nodes().stream(), sets().stream())
        .filter(archive -> archive.startsWith(release))
        .forEach(archive -> opened.add(name(archive)));
    expected.moments().forEach(moment -> opened.add(moment.getString("collections")));

    assertThat(expected.inventories()).isEqualTo(opened);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("nodes")
  void aNodeOpensWhole(Path archive) throws Exception {
    Expected expected = unpack(archive);
    for (int start = 0; start < 2; start++) {
      try (RunningDirectories node =
          RunningDirectories.start(Map.of(directory.resolve("node"), 0), List.of(), "")) {
        expected.checkInventory(node.primary(), name(archive));
      }
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("sets")
  @Tag("release")
  void aSetOpensWholeAndGoesOnWorking(Path archive) throws Exception {
    Expected expected = unpack(archive);
    Map<Path, Integer> ports = ports(expected);
    List<String> options = new ArrayList<>(List.of("--replSet", "fixture"));
    options.addAll(expected.options());
    try (RunningDirectories set = RunningDirectories.start(ports, options, "")) {
      // first, since the records of such old sessions expire a minute after the start
      expected.checkRetriedWrite(set.primary());
      expected.checkRetriedMeasurements(set);
      checkContent(set, expected, name(archive));
    }
    expected.checkRollback(directory);
    if (!expected.root().isEmpty()) {
      options.addAll(List.of("--auth", "--keyFile", keyFile().toString()));
    }
    try (RunningDirectories set = RunningDirectories.start(ports, options, expected.root())) {
      checkContent(set, expected, name(archive));
      expected.checkUsers(set);
      expected.checkNamedReader(set.primary());
      expected.checkRefused(set.primary());
      expected.checkWriteBlock(set, false);
      expected.checkLaterWrites(set.primary());
      expected.checkLinks(set.primary());
      expected.checkJob(set.primary(), false);
      expected.checkAuthorLoses(set.primary());
      set.kill();
    }
  }

  private static void checkContent(RunningDirectories set, Expected expected, String name) {
    set.awaitEqual();
    for (TapClient member : set.all()) {
      expected.checkInventory(member, name);
      expected.checkSet(member);
      expected.checkQueries(member);
      expected.checkPlans(member);
      expected.checkChangeStream(member);
    }
    expected.checkLocal(set);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("setsWithMoments")
  @Tag("release")
  void aSetKeepsItsSearchIndexesAndRecordsAndGoesOnWorking(Path archive) throws Exception {
    Expected expected = unpack(archive);
    ExpectedMoments moments = new ExpectedMoments(expected);
    ExpectedRecords records = new ExpectedRecords(expected);
    List<String> options = new ArrayList<>(List.of("--replSet", "fixture"));
    options.addAll(records.options());
    Map<Path, byte[]> intact = records.damageTwins(directory);
    try (RunningDirectories set = RunningDirectories.start(ports(expected), options, "")) {
      set.awaitEqual();
      records.check(set);
      set.all().forEach(member -> moments.check(member, ExpectedMoments.KILLED));
      set.all().forEach(member -> moments.checkGraphs(member, ExpectedMoments.KILLED));
    }
    records.lineage(directory).forEach(file -> assertThat(file).exists());
    ExpectedRecords.checkMended(intact);
    options = new ArrayList<>(moments.options());
    options.addAll(List.of("--replSet", "fixture", "--auth", "--keyFile", keyFile().toString()));
    try (RunningDirectories set =
        RunningDirectories.start(ports(expected), options, expected.root())) {
      set.awaitEqual();
      moments.check(set.primary(), ExpectedMoments.KILLED);
      set.all().forEach(member -> moments.checkScripts(member, ExpectedMoments.KILLED));
      expected.checkUsers(set);
      expected.checkRefused(set.primary());
      moments.writeLater(set.primary(), false);
      set.awaitEqual();
      set.all().forEach(member -> moments.checkLater(member, ExpectedMoments.KILLED));
      assertThat(set.compare()).containsEntry("differences", 0);
      for (Path file : records.lineage(directory)) {
        TestCluster.await("the comparison to confirm a copy", () -> !Files.exists(file));
      }
      set.kill();
    }
  }

  private Map<Path, Integer> ports(Expected expected) {
    Map<Path, Integer> ports = new HashMap<>();
    expected.ports().forEach(port -> ports.put(directory.resolve("fixture" + ports.size()), port));
    return ports;
  }

  private Path keyFile() throws IOException {
    Path file = Files.writeString(directory.resolve("keys"), "theKeyOfTheMembersOfThisSet");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("backups")
  void aBackupRestoresEachOfItsMoments(Path archive) throws Exception {
    Expected expected = unpack(archive);
    String dir = directory.resolve("backup").toString();
    assertThat(ToolRun.of("restore", "--dir", dir, "--check").out()).endsWith("no damage");
    assertThat(expected.moments()).isNotEmpty();
    for (Document moment : expected.moments()) {
      String name = moment.getString("collections");
      Path dbpath = directory.resolve("restored-" + name);
      List<String> choice = moment.getList("options", String.class);
      Stream<String> restore = Stream.of("restore", "--dir", dir, "--dbpath", dbpath.toString());
      ToolRun run = ToolRun.of(Stream.concat(restore, choice.stream()).toArray(String[]::new));
      assertThat(run.code()).as("%s", run).isZero();
      List<String> options = new ArrayList<>(expected.options());
      if (!expected.root().isEmpty()) {
        options.add("--auth");
      }
      try (RunningDirectories node =
          RunningDirectories.start(Map.of(dbpath, 0), options, expected.root())) {
        expected.checkInventory(node.primary(), name);
        if (choice.isEmpty()) {
          expected.checkQueries(node.primary());
          expected.checkPlans(node.primary());
          expected.checkUsers(node);
          expected.checkRefused(node.primary());
          expected.checkLaterWrites(node.primary());
          expected.startLinks(node.primary());
          expected.checkLinks(node.primary());
          expected.checkJob(node.primary(), true);
          expected.checkAuthorLoses(node.primary());
        }
        expected.checkWriteBlock(node, moment.getBoolean("writeBlock", false));
      }
    }
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("backupsWithMoments")
  @Tag("release")
  void backupsWithKeysAndInBucketsRestoreEachOfTheirMoments(Path archive) throws Exception {
    try (ExpectedBackups backups = new ExpectedBackups(unpack(archive), directory)) {
      backups.checkListings();
      backups.checkSpans();
      backups.checkRefusedKeys();
      backups.checkDrill();
      backups.checkRestores();
      backups.checkPruning();
    }
  }
}
