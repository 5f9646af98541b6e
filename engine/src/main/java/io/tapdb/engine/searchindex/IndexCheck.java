// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import java.io.IOException;
import java.util.Optional;

/** Compares an index with its checksums, and with the records of a snapshot. */
final class IndexCheck {
  private final SearchIndexHandle handle;
  private final Snapshot snapshot;
  private final Operation operation;
  private long missing;
  private long extra;

  private IndexCheck(SearchIndexHandle handle, Snapshot snapshot, Operation operation) {
    this.handle = handle;
    this.snapshot = snapshot;
    this.operation = operation;
  }

  /** What is wrong with an index that answers queries; it is then built again. */
  static Optional<String> flaw(LocalIndex index, Snapshot snapshot, Operation operation) {
    if (!index.answers(operation)) {
      return Optional.empty();
    }
    String flaw = verify(index, operation);
    if (flaw == null) {
      try (OpenSearch open = OpenSearch.of(index, snapshot, operation)) {
        flaw = open.read(new IndexCheck(index.handle(), snapshot, operation)::difference);
      }
      // after a drop no rows are put, so a difference means nothing
      flaw = index.handle().present() == null ? null : flaw;
      if (flaw != null) {
        index.damaged(flaw, operation);
      }
    }
    return Optional.ofNullable(flaw);
  }

  /** Checks the files against their checksums, and gives them up at a flaw; null if none. */
  static String verify(LocalIndex index, Operation operation) {
    Searchable state = index.state();
    if (state == null) {
      return null;
    }
    try {
      state.verify(operation);
      verifyCommit(index, operation);
      return null;
    } catch (IOException flaw) {
      index.damaged(String.valueOf(flaw.getMessage()), operation);
      return String.valueOf(flaw.getMessage());
    } finally {
      state.release();
    }
  }

  /** A commit also has files that only a start and a copy read. */
  private static void verifyCommit(LocalIndex index, Operation operation) throws IOException {
    try (CommitCheck check = new CommitCheck(index.pin(operation))) {
      while (!check.isDone()) {
        operation.checkForInterrupt();
        var unused = check.step();
      }
    } catch (IndexFiles.Damaged | DamagedFileException flaw) {
      throw flaw;
    } catch (IOException notOfTheFiles) {
      // such as too many open files
    }
  }

  private String difference(Searchable state) throws IOException {
    try (EntryCursor records = handle.recordsAfter(snapshot, 0)) {
      while (records.next()) {
        operation.meter().step();
        missing += state.has(Tables.recordId(records.key()), new Doc(records.value())) ? 0 : 1;
      }
    }
    state.records(
        recordId -> {
          operation.meter().step();
          extra += handle.record(snapshot, recordId) == null ? 1 : 0;
        });
    return missing + extra == 0
        ? null
        : "it lacks " + missing + " documents, and has " + extra + " entries of deleted ones";
  }
}
