// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.Engine;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NodeData;
import java.io.IOException;
import java.util.List;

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
   * Verifies a file of the stable store.
   *
   * @throws TapdbException if it is damaged
   */
  public void verify(String file) throws IOException {
    try {
      data.engine().stableStore().verifyFile(file);
    } catch (DamagedFileException damaged) {
      throw found(Damage.Kind.STORE, damaged);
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
   * @throws TapdbException if that meets damage
   */
  public Checkpoint checkpoint(Damage.Kind kind, long id, List<String> formats) throws IOException {
    Engine engine = data.engine();
    try {
      return (kind == Damage.Kind.STORE ? engine.stableStore() : engine.localStore())
          .checkpoint(id, formats);
    } catch (DamagedFileException damaged) {
      throw found(kind, damaged);
    }
  }

  /** Records entries that could not be read twice, and returns the error for the recipient. */
  public TapdbException found(OplogDamagedException damaged) {
    data.damage()
        .found(Damage.Kind.OPLOG, damaged.file(), Damage.Notice.COPY, damaged.getMessage());
    return refusal(damaged.file(), "oplog", "an entry cannot be read");
  }

  private TapdbException found(Damage.Kind kind, DamagedFileException damaged) {
    data.damage().found(kind, damaged.file(), Damage.Notice.COPY, damaged.reason());
    String store = kind == Damage.Kind.STORE ? "stable store" : "local store";
    return refusal(damaged.file(), store, damaged.reason());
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
