// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapDatabase;
import io.tapdb.oplog.OpTime;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bson.BsonTimestamp;
import org.bson.Document;

/**
 * What a node on a restored directory says.
 *
 * @param upTo the last entry of the source in it, according to the first entry of its oplog
 * @param hashes its {@code dbHash} of each of {@link ChangingLoad}'s collections
 * @param hasWrite whether the journal has the write that was asked for
 */
record RestoredState(OpTime upTo, Document hashes, boolean hasWrite) {
  /** Starts a node in this process, asks it, and stops it. */
  static RestoredState of(Path dbpath, int write) throws IOException {
    ServerOptions options =
        new ServerOptions(
            "",
            dbpath,
            0,
            ServerOptions.DEFAULT_BIND_ADDRESS,
            16,
            0,
            16,
            ServerOptions.ROCKSDB,
            dbpath.resolve("log"),
            Map.of(),
            SecurityOptions.NONE);
    try (NodeProcess node =
            NodeProcess.start(options, List.of(), ServerLog.open(options.logFile()));
        TapClient client = TapClient.connect("tapdb://127.0.0.1:" + node.port())) {
      Document first =
          client.database("local").collection("oplog.rs").find(new Document()).iterator().next();
      TapDatabase test = client.database("test");
      return new RestoredState(
          opTime(first.getEmbedded(List.of("o", "upTo"), Document.class)),
          hashes(test),
          test.collection("journal").countDocuments(new Document("_id", write)) == 1);
    }
  }

  static OpTime opTime(Document fields) {
    return new OpTime(fields.get("ts", BsonTimestamp.class).getValue(), fields.getLong("t"));
  }

  static Document hashes(TapDatabase test) {
    return test.runCommand(new Document("dbHash", 1)).get("collections", Document.class);
  }
}
