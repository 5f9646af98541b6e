// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.harness.lab.Lab;
import io.tapdb.harness.s3.S3Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs each benchmark in its shortest form. */
@Tag("release")
class BenchTest {
  @TempDir private Path directory;

  /** Fails if a condition does not hold, such as equal hashes. A trial judges no speed. */
  private List<Document> run(String... arguments) throws IOException {
    Path json = directory.resolve("findings.json");
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("--json", json.toString()))
            .toArray(String[]::new);
    assertThat(Bench.run(all)).isZero();
    Document report = Document.parse(Files.readString(json));
    assertThat(report.getString("benchmark")).isEqualTo(arguments[0]);
    return report.getList("findings", Document.class);
  }

  @Test
  @Tag("soak")
  void backupsAreMeasuredAndWhatIsRestoredIsCompared() throws IOException {
    assertThat(run("backup", "--trial", "--documents=2000", "--rounds=1", "--parts=random,inserts"))
        .extracting(finding -> finding.getString("name"))
        .contains("random: backup", "random: restore into a directory, until a node serves");
  }

  @Test
  @Tag("soak")
  void largeDataAreLoadedWithBothCompressorsAndRead() throws IOException {
    List<Document> findings =
        run(
            "large",
            "--trial",
            "--free-memory",
            "--sides=tapdb",
            "--times=0.005",
            "--warm-up=0.1",
            "--intervals=1",
            "--seconds=0.1",
            "--counts=1");
    assertThat(findings.get(1).getDouble("storedPerByte"))
        .isLessThan(findings.get(0).getDouble("storedPerByte"));
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .contains("20 by an index, 1 thread, reads of 1 ms", "count with a filter");
  }

  @Test
  @Tag("soak")
  void backupsToS3AreMeasured() throws IOException {
    assumeTrue(S3Programs.installed().isPresent(), S3Programs.MISSING);
    assertThat(
            run(
                "backup",
                "--trial",
                "--documents=2000",
                "--rounds=1",
                "--followed=1",
                "--gigabytes=0.02",
                "--parts=s3,memory"))
        .extracting(finding -> finding.getString("name"))
        .contains(
            "s3: backup, encrypted, to S3",
            "s3: requests of --follow",
            "memory: restore, encrypted, with S3");
  }

  @Test
  @Tag("soak")
  void scrubsAndComparisonsAreSwitchedOnAndOff() throws IOException {
    List<Document> findings =
        run(
            "checks",
            "--trial",
            "--documents=2000",
            "--warm-up=0.2",
            "--pairs=2",
            "--seconds=0.3",
            "--idle-pairs=1",
            "--idle-seconds=0.5");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly("loaded", "idle");
  }

  @Test
  @Tag("soak")
  void tenantsAreCreatedAndMeasured() throws IOException {
    assertThat(
            run("tenants", "--alone", "--tenants=3", "--warm-up=0", "--pairs=1", "--seconds=0.1"))
        .extracting(finding -> finding.getString("name"))
        .contains(
            "3 tenants: create them", "3 tenants: listDatabases", "3 tenants: resident memory");
  }

  @Test
  @Tag("soak")
  void reportsRunAloneAndBesideUpdates() throws IOException {
    assertThat(
            run(
                "reports",
                "--alone",
                "--memory=1024",
                // one report needs page views of the third day
                "--scale=0.08",
                "--warm-up=0",
                "--pairs=1",
                "--seconds=0.05"))
        .extracting(finding -> finding.getString("name"))
        .contains("reports: histogram, first run", "reports: histogram", "live: the ten largest");
  }

  @Test
  @Tag("soak")
  void firstRunsOfReportsAreComparedWithAnotherBuild() throws IOException {
    assertThat(
            run(
                "reports",
                "--trial",
                "--launcher=../tapdb",
                "--rows=histogram",
                "--memory=1024",
                "--scale=0.02",
                "--pairs=1"))
        .extracting(finding -> finding.getString("name"))
        .containsExactly(
            "new node: histogram",
            "new node: geometric mean",
            "warm node: histogram",
            "warm node: geometric mean");
  }

  @Test
  @Tag("soak")
  void timeSeriesAreLoadedWeighedAndQueried() throws IOException {
    assertThat(
            run(
                "series",
                "--sides=tapdb",
                "--members=1",
                "--data=day",
                "--scale=0.01",
                "--warm-up=0",
                "--pairs=1",
                "--seconds=0"))
        .hasSize(6)
        .allSatisfy(finding -> assertThat(finding.getDouble("value")).isPositive());
  }

  @Test
  void searchesAreMeasuredOnGeneratedData() throws IOException {
    List<Document> findings =
        run(
            "search",
            "--trial",
            "--parts=vectors,graphs,text,text_writes,million",
            "--documents=3000",
            "--million=3000",
            "--queries=10",
            "--warm-up=0",
            "--pairs=1",
            "--seconds=0.05",
            "--write-seconds=1");
    assertThat(findings)
        .filteredOn(finding -> !finding.getString("name").endsWith("less than half"))
        .allSatisfy(finding -> assertThat(finding.getDouble("value")).isPositive())
        .extracting(finding -> finding.getString("name"))
        .contains(
            "texts: 1000 writes/s, a search",
            "graphs: 100 candidates, comparisons",
            "3,000 vectors: until all are in graphs");
    assertThat(findings)
        .filteredOn(finding -> finding.getString("name").endsWith("recall@10"))
        .hasSize(10 + 15)
        .allSatisfy(finding -> assertThat(finding.getDouble("value")).isGreaterThan(0.9));
  }

  @Test
  @Tag("soak")
  void oneLifeOfASetYieldsAllItsRows() throws IOException {
    List<Document> findings =
        run(
            "mongodb",
            "--trial",
            "--rows=^life",
            "--sides=tapdb",
            "--pairs=1",
            "--scale=0.01",
            "--life-warm-up=0.2",
            "--young-seconds=0.2");
    assertThat(findings).filteredOn(finding -> finding.containsKey("TapDB")).hasSize(7);
  }

  @Test
  @Tag("soak")
  void everyKindOfHeavyWorkRunsBesideTheApplication() throws IOException {
    assertThat(
            run(
                "mongodb",
                "--trial",
                "--rows=^neighbours",
                "--sides=tapdb",
                "--pairs=1",
                "--scale=0.005",
                "--warm-up=0",
                "--seconds=0.1"))
        .hasSize(10);
  }

  @Test
  void startupTellsTimeAndMemory() throws IOException {
    List<Document> findings = run("startup", "--runs=1", "--idle=0");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly("ready, seconds", "resident, MB");
    assertThat(findings.get(0).getDouble("median")).isBetween(0.05, 60.0);
    assertThat(findings.get(1).getDouble("median")).isBetween(20.0, 2000.0);
  }

  @Test
  @Tag("soak")
  void linksAreMeasuredAfterBothSetsAreEqual() throws IOException {
    List<Document> findings =
        run(
            "links",
            "--trial",
            "--documents=3001",
            "--loads=1",
            "--warm-up=0.2",
            "--pairs=1",
            "--seconds=2",
            "--rounds=1");
    assertThat(findings)
        .hasSizeGreaterThanOrEqualTo(11)
        .allSatisfy(finding -> assertThat(finding.getDouble("value")).isPositive());
  }

  @Test
  @Tag("soak")
  void replicationMeasuresASetBesideASingleNode() throws IOException {
    List<Document> findings =
        run(
            "replication",
            "--trial",
            "--in-flight=4",
            "--warm-up=0.2",
            "--seconds=0.3",
            "--lag-seconds=1.5",
            "--loads=1",
            "--documents=3001");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly(
            "single node, j: true, 4",
            "single node, w: 1, 4",
            "set, w: majority, 4",
            "set, w: 1, 4",
            "set, bulk load 1 of 3001",
            "set with arbiter, w: 1, 4",
            "without its secondary, 4");
    assertThat(findings)
        .allSatisfy(finding -> assertThat(finding.getInteger("perSecond")).isPositive());
    assertThat(findings.get(3).getList("lag", Document.class)).isNotEmpty();
  }

  @Test
  @Tag("soak")
  void flowControlIsMeasuredWithEachStrategy() throws IOException {
    Path plot = directory.resolve("flow.svg");
    List<Document> findings =
        run(
            "flow",
            "--trial",
            "--parts=throttled",
            "--targets=1",
            "--seconds=2",
            "--settle=1",
            "--warm-up=0.2",
            "--plot=" + plot);
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly("off", "classic, target 1 s", "smooth, target 1 s");
    assertThat(findings)
        .allSatisfy(finding -> assertThat(finding.getInteger("perSecond")).isPositive())
        .allSatisfy(finding -> assertThat(finding.getList("looks", Document.class)).isNotEmpty());
    assertThat(plot).content().contains("</svg>");
  }

  @Test
  @Tag("soak")
  void aNewPrimaryIsReadFromThatWasSentCopiesOfReads() throws IOException {
    List<Document> findings =
        run(
            "mirror",
            "--trial",
            "--parts=failover",
            "--rates=1",
            "--times-cache=0.05",
            // the primary collects reads for up to a second before it sends their copies
            "--read-seconds=3",
            "--new-seconds=1",
            "--reads=200");
    assertThat(findings).hasSize(1);
    assertThat(findings.get(0).getInteger("copies")).isPositive();
    assertThat(findings.get(0).getDouble("p99Millis")).isPositive();
  }

  @Test
  @Tag("soak")
  void transactionsAreComparedWithSingleWrites() throws IOException {
    List<Document> findings =
        run(
            "transactions",
            "--trial",
            "--short",
            "--warm-up=0.2",
            "--pairs=2",
            "--seconds=0.3",
            "--rounds=2",
            "--commits=50");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .contains(
            "two updates, in a transaction / alone: CPU time",
            "an update, with 1,000 open transactions / without",
            "other writes wait for a commit of 40 MB");
  }

  @Test
  @Tag("soak")
  void undoIsComparedWithItsMistake() throws IOException {
    List<Document> findings =
        run(
            "undo",
            "--trial",
            "--members=1",
            "--warm-up=0",
            "--pairs=1",
            "--writes=200",
            "--rounds=1",
            "--documents=1000");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .contains("deleteOne with undo, speed by CPU time", "undo / update, large collection");
  }

  @Test
  @Tag("soak")
  void aSetIsMeasuredWithDistantMembers() throws IOException {
    List<Document> findings =
        run(
            "delay",
            "--trial",
            "--trips=40",
            "--warm-up=1",
            "--pairs=1",
            "--seconds=1",
            "--rate=50",
            "--documents=2000");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly(
            "a lone majority write, 40 ms apart",
            "one of 50 a second, 40 ms apart",
            "catching up, 40 ms apart",
            "initial sync, 40 ms apart");
  }

  @Test
  @Tag("soak")
  void eachKindOfRowIsMeasuredOnTheLinesOfALab() throws IOException {
    Optional<String> obstacle = Lab.obstacle();
    assumeTrue(obstacle.isEmpty(), obstacle::get);
    String rows = "--rows=a link|log text|standby|backup|write";
    assertThat(run("distance", "--trial", "--scale=0.02", "--stagger=0", "--without-mongodb", rows))
        .extracting(finding -> finding.getString("name"))
        .contains(
            "narrow: a link, 15 MB at once, 8 Mbit/s",
            "bytes: log text",
            "long: plain TCP",
            "long: standby",
            "long: backup",
            "write: beside an initial sync");
  }

  /** Fails when a method by which a stage is recognised gets another name. */
  @Test
  @Tag("soak")
  void eachSerialStageIsFoundInTheSamples() throws IOException {
    assertThat(run("serial", "--trial", "--warm-up=0.5", "--seconds=4", "--documents=2000"))
        .hasSize(6)
        .flatExtracting(Document::keySet)
        .contains(
            "commit lane",
            "sending and receiving entries",
            "parsing entries",
            "writing the oplog, replying",
            "flushing");
  }

  @Test
  @Tag("soak")
  void setsWithAndWithoutLoginsAreCompared() throws IOException {
    assertThat(run("access", "--trial", "--warm-up=0.2", "--pairs=2", "--seconds=0.3"))
        .extracting(finding -> finding.getString("name"))
        .contains(
            "point reads with login and privileges: by CPU time",
            "point reads with login, privileges and TLS: by rate",
            "writes next to logins: by CPU time");
  }

  @Test
  @Tag("soak")
  void streamsAreMeasuredNextToWrites() throws IOException {
    List<Document> findings =
        run(
            "streams",
            "--trial",
            "--short",
            "--warm-up=0.2",
            "--pairs=2",
            "--seconds=0.3",
            "--delay-seconds=1",
            "--entries=1000",
            "--updates=5000");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .contains(
            "an update, with 1,000 idle streams / without: CPU time",
            "event of a write, half load: median",
            "resumed on another member");
  }

  @Test
  void jmhRunsInAProcessOfItsOwn() throws IOException {
    List<Document> findings = run("jmh", "--only=KeyEncoding", "--iterations=1", "--seconds=0.05");
    assertThat(findings)
        .extracting(finding -> finding.getString("name"))
        .containsExactly("KeyEncoding.compound", "KeyEncoding.id");
    assertThat(findings).allSatisfy(finding -> assertThat(finding.getDouble("score")).isPositive());
  }
}
