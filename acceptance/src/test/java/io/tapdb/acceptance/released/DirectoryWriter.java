// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bson.Document;
import org.bson.json.JsonWriterSettings;

/** Writes the data directories of this version that later versions must be able to open. */
final class DirectoryWriter {
  static final String STOPPED = "stopped";
  static final String KILLED = "killed";
  static final String MEMBER = "member";

  /** The content of the directories, by name. */
  static final String INVENTORY = "inventory.json";

  private static final int OPLOG_MEGABYTES = 64;

  private final Path scratch;
  private final Path kept;
  private final Document inventory = new Document();

  /**
   * A writer of directories.
   *
   * @param scratch directory for running nodes
   * @param kept target directory
   */
  DirectoryWriter(Path scratch, Path kept) {
    this.scratch = scratch;
    this.kept = kept;
  }

  void write() throws IOException {
    Files.createDirectories(kept);
    node(STOPPED);
    node(KILLED);
    member();
    JsonWriterSettings indented = JsonWriterSettings.builder().indent(true).build();
    Files.writeString(kept.resolve(INVENTORY), inventory.toJson(indented) + "\n");
  }

  private void node(String name) throws IOException {
    Path directory = scratch.resolve(name);
    ChildProcess node =
        NodeOnDirectory.process(directory, List.of("--oplogSize", "" + OPLOG_MEGABYTES));
    try (node;
        TapClient client = NodeOnDirectory.connect(node)) {
      SampleData.write(client);
      inventory.append(name, Inventory.take(client));
      if (name.equals(KILLED)) {
        node.kill();
      }
    }
    Packed.pack(directory, kept.resolve(name + Packed.ENDING));
  }

  /** A secondary that was killed. */
  private void member() throws IOException {
    Path directory;
    try (TestCluster set =
            TestCluster.start(scratch.resolve("set"), SetShape.of(3).withOplog(OPLOG_MEGABYTES));
        TapClient client = set.connect("")) {
      SampleData.write(client);
      SampleData.writeNumbered(client);
      set.awaitEqual();
      int secondary = (set.primary() + 1) % set.size();
      inventory.append(MEMBER, Inventory.take(set.direct(secondary)));
      set.process(secondary).kill();
      directory = set.dataDirectory(secondary);
    }
    Packed.pack(directory, kept.resolve(MEMBER + Packed.ENDING));
  }
}
