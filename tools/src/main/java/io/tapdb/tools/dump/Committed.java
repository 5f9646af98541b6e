// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.bson.Doc;
import io.tapdb.tools.definitions.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Takes oplog entries apart into the changes that were committed. The parts of a large or prepared
 * transaction wait in a temporary file for its outcome.
 */
final class Committed implements Dump.Sink, Closeable {
  private final Consumer<Change> changes;
  private final Map<String, Path> undecided = new HashMap<>();
  private long entries;

  Committed(Consumer<Change> changes) {
    this.changes = changes;
  }

  /** Whether it is at the first entry, which is from before the dump began. */
  boolean isBeforeDump() {
    return entries == 1;
  }

  @Override
  public void accept(Doc entry) {
    entries++;
    read(entry);
  }

  private void read(Doc entry) {
    Change change = Change.of(entry);
    try {
      switch (change.kind()) {
        case "n" -> {}
        case "applyOps", "commitTransaction", "abortTransaction" ->
            step(entry.get("lsid") + " " + entry.get("txnNumber"), change.body());
        default -> changes.accept(change);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void step(String transaction, Doc part) throws IOException {
    if (part.has("partialTxn") || part.has("prepare")) {
      if (!undecided.containsKey(transaction)) {
        undecided.put(transaction, Files.createTempFile("tapdb-transaction-", ".bson"));
      }
      Files.write(undecided.get(transaction), part.toByteArray(), StandardOpenOption.APPEND);
      return;
    }
    Path earlier = undecided.remove(transaction);
    if (earlier != null) {
      try {
        if (!part.has("abortTransaction")) {
          BsonStream.read(earlier, this::unpack);
        }
      } finally {
        Files.delete(earlier);
      }
    }
    unpack(part);
  }

  private void unpack(Doc part) {
    Endpoint.documents(part.get("applyOps")).forEach(this::read);
  }

  /** Forgets the transactions that were open when the dump ended. */
  @Override
  public void close() throws IOException {
    for (Path file : undecided.values()) {
      Files.delete(file);
    }
  }
}
