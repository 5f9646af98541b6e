// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Locale;

/**
 * A damaged file of this node.
 *
 * @param file its name without a directory; empty if that is unknown
 * @param reason what is wrong with it
 * @param atMillis when it was noticed, by the wall clock
 */
public record Damage(Kind kind, String file, Notice noticedBy, String reason, long atMillis) {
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
  }

  /** What met the damage. */
  public enum Notice {
    START,
    READ,
    COMPACTION,
    SCRUB,
    VALIDATE,
    COPY
  }

  /** Its fields in the log and in replies. */
  public DocWriter describe() {
    return new DocWriter()
        .put("kind", kind.shown)
        .put("file", file)
        .put("noticedBy", noticedBy.name().toLowerCase(Locale.ROOT))
        .put("reason", reason)
        .put("at", Value.date(atMillis));
  }
}
