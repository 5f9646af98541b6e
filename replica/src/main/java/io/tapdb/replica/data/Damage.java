// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.DiskErrors;
import io.tapdb.oplog.OpTime;
import java.util.Locale;

/**
 * A file of this node that is damaged, or suspected of it.
 *
 * @param file its name without a directory; empty if that is unknown
 * @param reason what is wrong with it
 * @param atMillis when it was noticed, by the wall clock
 * @param entries the entries that damage of the oplog concerns; all of them if that is unknown
 */
public record Damage(
    Kind kind, String file, Notice noticedBy, String reason, long atMillis, Entries entries) {
  /** How the name of a file with spilled layers begins. */
  public static final String SCRATCH = "scratch/";

  /** Damage that is not known to be confined to some entries. */
  public Damage(Kind kind, String file, Notice noticedBy, String reason, long atMillis) {
    this(kind, file, noticedBy, reason, atMillis, Entries.ALL);
  }

  /**
   * The entries of the oplog between two optimes, without these.
   *
   * @param before {@link OpTime#NULL} for all up to the end of the log
   */
  public record Entries(OpTime after, OpTime before) {
    public static final Entries ALL = new Entries(OpTime.NULL, OpTime.NULL);
  }

  /** What the file belongs to. */
  public enum Kind {
    STORE("store"),
    LOCAL_STORE("localStore"),
    OPLOG("oplog"),
    MEMBER_FILE("memberFile");

    private final String shown;

    Kind(String shown) {
      this.shown = shown;
    }

    /** Its name in the log and in replies. */
    public String shown() {
      return shown;
    }
  }

  /** What met the damage. */
  public enum Notice {
    START,
    READ,
    WRITE,
    COMPACTION,
    SCRUB,
    VALIDATE,
    COPY
  }

  /** Whether the disk has refused the read, rather than delivered wrong bytes. */
  public boolean isRefusal() {
    return DiskErrors.isOfMedium(reason);
  }

  /** Its fields in the log and in replies. */
  public DocWriter describe() {
    DocWriter fields =
        new DocWriter()
            .put("kind", kind.shown)
            .put("file", file)
            .put("noticedBy", noticedBy.name().toLowerCase(Locale.ROOT))
            .put("reason", reason)
            .put("at", Value.date(atMillis));
    if (!entries.after().equals(OpTime.NULL)) {
      fields.put("entriesAfter", Value.timestamp(entries.after().timestamp()));
    }
    if (!entries.before().equals(OpTime.NULL)) {
      fields.put("entriesBefore", Value.timestamp(entries.before().timestamp()));
    }
    return fields;
  }
}
