// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.searchindex.SearchFileName;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.engine.store.StableStore;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.oplog.SegmentCheck;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.DamageRecord;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * How the source of a copy learns that it is damaged, and says so. It believes only what it has
 * read itself, since the disk or memory of the recipient may be at fault. Used inside {@link
 * NodeData#use}.
 */
public record SourceDamage(NodeData data) {
  /** Whether a source has answered that it is damaged. */
  public static boolean isReportedBy(PeerCalls.Failure failure) {
    return failure.code() == ErrorCode.DATA_CORRUPTION_DETECTED.code();
  }

  /**
   * Verifies a file of the stable store. One of a search index is left to the indexer, since its
   * damage is none of the node.
   *
   * @throws TapdbException if it is damaged, or cannot be read at the moment
   */
  public void verify(String file) throws IOException {
    Optional<SearchFileName> ofSearch = SearchFileName.parse(file);
    if (ofSearch.isPresent()) {
      data.engine().search().suspect(ofSearch.get().index());
      return;
    }
    try {
      data.engine().stableStore().verifyFile(file);
    } catch (DamagedFileException damaged) {
      throw judge(Damage.Kind.STORE, damaged.file(), damaged.reason());
    }
  }

  /** Verifies the files of the stable store that were found damaged; they may be gone by now. */
  void verifyKnown() throws IOException {
    for (Damage each : data.damage().all()) {
      if (each.kind() == Damage.Kind.STORE) {
        verify(each.file());
      }
    }
  }

  /**
   * Makes a checkpoint of the stable store or the local one.
   *
   * @throws TapdbException if that fails to read a file
   */
  public Checkpoint checkpoint(Damage.Kind kind, long id, List<String> formats) throws IOException {
    try {
      return store(kind).checkpoint(id, formats);
    } catch (DamagedFileException damaged) {
      throw judge(kind, damaged.file(), damaged.reason());
    }
  }

  /**
   * The error for the recipient after a failure.
   *
   * @param what begins its message, unless a read has failed
   */
  public TapdbException errorFor(IOException failed, String what) {
    if (failed instanceof OplogDamagedException entries) {
      return judge(Damage.Kind.OPLOG, entries.file(), entries.getMessage());
    }
    return data.damage().met(failed, Damage.Notice.COPY)
        ? later(failed.getMessage())
        : new TapdbException(ErrorCode.OPERATION_FAILED, what + ": " + failed.getMessage());
  }

  /** The recipient gives up on a damaged source, so the file is read again before the answer. */
  private TapdbException judge(Damage.Kind kind, String file, String reason) {
    DamageRecord record = data.damage();
    if (!record.isDamaged(kind, file)) {
      if (DiskErrors.isOfMedium(reason) || !isWrongAgain(kind, file)) {
        record.suspect(kind, file, Damage.Notice.COPY, reason);
        return later(reason);
      }
      record.found(kind, file, Damage.Notice.COPY, reason);
    }
    return switch (kind) {
      case STORE -> refusal(file, "stable store", reason);
      case LOCAL_STORE -> refusal(file, "local store", reason);
      case OPLOG, MEMBER_FILE -> refusal(file, "oplog", "an entry cannot be read");
    };
  }

  private boolean isWrongAgain(Damage.Kind kind, String file) {
    try {
      if (kind == Damage.Kind.OPLOG) {
        return hasWrongEntries(file);
      }
      store(kind).verifyFile(file);
      return false;
    } catch (DamagedFileException again) {
      return !DiskErrors.isOfMedium(again.reason());
    } catch (IOException saysNothing) {
      return false;
    }
  }

  private boolean hasWrongEntries(String file) throws IOException {
    for (SegmentCheck each : data.oplog().checks()) {
      try (each) {
        if (each.name().equals(file)) {
          var unused = each.advance(Long.MAX_VALUE);
          return each.damage().filter(at -> !DiskErrors.isOfMedium(at.what())).isPresent();
        }
      }
    }
    return false;
  }

  private StableStore store(Damage.Kind kind) {
    return kind == Damage.Kind.STORE ? data.engine().stableStore() : data.engine().localStore();
  }

  /** Has the code of a busy source, which costs an initial sync no attempt. */
  private static TapdbException later(String reason) {
    return new TapdbException(
        ErrorCode.RESOURCE_EXHAUSTED, "it has met a read error that may pass (" + reason + ")");
  }

  private static TapdbException refusal(String file, String of, String reason) {
    return new TapdbException(
        ErrorCode.DATA_CORRUPTION_DETECTED,
        "the file " + file + " of its " + of + " is damaged (" + reason + ")");
  }

  /**
   * Says, at the recipient, who is at fault for a file that has arrived damaged.
   *
   * @param answer how the source has refused to verify it; null if it has found it sound
   */
  public static String explain(DamagedFileException arrived, PeerCalls.Failure answer) {
    if (answer != null && isReportedBy(answer)) {
      return answer.reason();
    }
    return "its file "
        + arrived.file()
        + " has arrived damaged ("
        + arrived.reason()
        + "), "
        + (answer == null
            ? "but is sound there, so check the disk and the memory of this machine"
            : "and it has not verified that file; tapdb inspect --verify on its data directory does");
  }
}
