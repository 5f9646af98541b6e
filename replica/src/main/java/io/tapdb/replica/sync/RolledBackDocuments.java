// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.write.RolledBackWrites;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.port.RollbackFiles;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Writes the documents that a rollback removes to files. */
final class RolledBackDocuments implements RolledBackWrites.Sink {
  private final RollbackFiles files;
  private final long wallMillis;
  private final Map<String, RollbackFiles.Writing> open = new TreeMap<>();

  RolledBackDocuments(RollbackFiles files, long wallMillis) {
    this.files = files;
    this.wallMillis = wallMillis;
  }

  /**
   * Writes the documents that the entries after that one have inserted or changed; returns their
   * number. A failure leaves no file, so that it can be tried again.
   */
  long save(NodeData data, OpTime common) throws IOException {
    try {
      long documents =
          data.engine()
              .readRolledBack(common, entries(data.oplog().after(common)), this)
              .documents();
      for (RollbackFiles.Writing file : open.values()) {
        file.close();
      }
      return documents;
    } catch (IOException failed) {
      for (RollbackFiles.Writing file : open.values()) {
        file.discard();
      }
      throw failed;
    }
  }

  @Override
  public void take(Namespace namespace, UUID collection, Doc document) throws IOException {
    file(namespace, collection).add(document);
  }

  @Override
  public void changed(Namespace namespace, UUID collection, Doc before, Doc after)
      throws IOException {
    file(namespace, collection).change(before, after);
  }

  private RollbackFiles.Writing file(Namespace namespace, UUID collection) throws IOException {
    RollbackFiles.Writing file = open.get(namespace.toString());
    if (file == null) {
      file = files.create(namespace, wallMillis);
      open.put(namespace.toString(), file);
      file.keepChanges(collection);
    }
    return file;
  }

  private static RolledBackWrites.Entries entries(OplogCursor cursor) {
    return new RolledBackWrites.Entries() {
      @Override
      public boolean next() throws IOException {
        return cursor.next();
      }

      @Override
      public OpTime opTime() {
        return cursor.opTime();
      }

      @Override
      public byte[] entry() throws IOException {
        return cursor.entry();
      }
    };
  }
}
