// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import io.tapdb.harness.load.Orders;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.bson.Document;

/** Backups of a set with the orders, and restores, of which the first of each kind is checked. */
final class SetBackups {
  private static final String NS = Orders.DATABASE + "." + Orders.COLLECTION;

  private final TestCluster set;
  private final Path directory;
  private final Path dir;
  private final Set<String> checked = new HashSet<>();
  private String original;

  SetBackups(TestCluster set, Path directory) {
    this.set = set;
    this.directory = directory;
    this.dir = directory.resolve("backup");
  }

  /** Deletes the backup, so that the next one is a first one. */
  void delete() throws IOException {
    if (Files.exists(dir)) {
      NodeUnderTest.delete(dir);
    }
  }

  ToolProcess backup() throws IOException, InterruptedException {
    return ToolProcess.run("backup", set.uri(""), "--dir", dir);
  }

  /** Seconds for a backup of the collection alone. */
  double partial() throws IOException, InterruptedException {
    Path part = directory.resolve("part");
    double seconds = ToolProcess.run("backup", set.uri(""), "--dir", part, "--ns", NS).seconds();
    NodeUnderTest.delete(part);
    return seconds;
  }

  /** The size of the backup. */
  long bytes() throws IOException {
    try (Stream<Path> files = Files.walk(dir)) {
      return files.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    }
  }

  /** Seconds until a node serves the restored directory. */
  double intoDirectory() throws IOException, InterruptedException {
    Path dbpath = directory.resolve("restored");
    double seconds = ToolProcess.run("restore", "--dir", dir, "--dbpath", dbpath).seconds();
    try (NodeUnderTest node = NodeUnderTest.start(dbpath)) {
      seconds += node.readyAfter().toNanos() / 1e9;
      Document command = new Document("dbHash", 1);
      check(
          "--dbpath",
          () -> node.client().database(Orders.DATABASE).runCommand(command).getString("md5"));
    }
    NodeUnderTest.delete(dbpath);
    return seconds;
  }

  /** Seconds until all members of another set have the collection from the backup. */
  double intoSet(TestCluster other) throws IOException, InterruptedException {
    return copy(other, "--dir", dir);
  }

  /** Copies into another set straight from the running set. */
  double online(TestCluster other) throws IOException, InterruptedException {
    return copy(other, "--from", set.uri(""));
  }

  private double copy(TestCluster to, String option, Object source)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    ToolProcess.run("restore", to.uri(""), option, source, "--ns", NS, "--drop");
    to.awaitEqual();
    double seconds = (System.nanoTime() - begun) / 1e9;
    check(option, () -> to.hash(to.awaitPrimary(), Orders.DATABASE));
    return seconds;
  }

  private void check(String kind, Supplier<String> hash) {
    if (original == null) {
      original = set.hash(set.awaitPrimary(), Orders.DATABASE);
    }
    if (checked.add(kind) && !hash.get().equals(original)) {
      throw new IllegalStateException("the data restored with " + kind + " differ from the set's");
    }
  }
}
