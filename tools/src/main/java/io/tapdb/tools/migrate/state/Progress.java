// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import java.util.Locale;

/**
 * How far a move has come.
 *
 * @param changes about how many it has applied
 * @param refusals how many {@link Refusal}s it has
 */
public record Progress(
    Phase phase,
    long copiedBytes,
    long totalBytes,
    long copiedDocuments,
    long changes,
    long position,
    int refusals) {
  /** What a move is busy with; it applies changes in all but the last. */
  public enum Phase {
    COPYING,
    INDEXING,
    FOLLOWING,
    FINISHED;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Progress of(Doc stored, Move move, int refusals) {
    Phase phase =
        stored.isEmpty()
            ? Phase.COPYING
            : Phase.valueOf(text(stored, "phase").toUpperCase(Locale.ROOT));
    return new Progress(
        move.ended() != 0 ? Phase.FINISHED : phase,
        number(stored, "copiedBytes"),
        number(stored, "totalBytes"),
        number(stored, "copiedDocuments"),
        number(stored, "changes"),
        move.position(),
        refusals);
  }

  /** The form that is stored and printed. */
  public Doc toDoc() {
    return doc(
        "phase",
        phase.toString(),
        "copiedBytes",
        copiedBytes,
        "totalBytes",
        totalBytes,
        "copiedDocuments",
        copiedDocuments,
        "changes",
        changes,
        "position",
        doc("t", position >>> 32, "i", position & 0xffffffffL),
        "refusals",
        refusals);
  }

  /** By how many seconds it is behind that timestamp of the origin. */
  public long lag(long now) {
    return phase == Phase.FINISHED ? 0 : Math.max(0, (now >>> 32) - (position >>> 32));
  }
}
