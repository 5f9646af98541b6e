// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.undo.run;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.undo.decide.StatementIds;
import io.tapdb.engine.undo.log.LoggedChange;
import io.tapdb.engine.undo.log.Signers;
import io.tapdb.engine.undo.log.Summary;
import io.tapdb.engine.undo.log.UndoSettings;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A mistake as the log has it.
 *
 * @param from no change of it has an earlier timestamp
 * @param includes whether a change belongs to it
 * @param isExpiry whether a rule has made it, which would make it again
 */
record Selection(
    List<Target> targets, long from, Predicate<LoggedChange> includes, boolean isExpiry) {
  static Selection of(Mistake mistake, ReadView view, long reach) {
    return switch (mistake) {
      case Mistake.Statement statement -> of(statement.id(), view, reach);
      case Mistake.Span span -> of(span, view, reach);
    };
  }

  private static Selection of(long id, ReadView view, long reach) {
    Summary summary = Summary.find(view.snapshot(), id);
    List<Target> targets = summary == null ? List.of() : Target.of(summary, view, reach);
    if (summary == null || targets.isEmpty()) {
      throw unknown(id);
    }
    // its summary may have begun after its first few changes
    long begun = StatementIds.isUndo(id) ? -1 : StatementIds.seconds(id) << Integer.SIZE;
    long from =
        Long.compareUnsigned(begun, summary.firstTimestamp()) < 0
            ? begun
            : summary.firstTimestamp();
    return new Selection(
        targets,
        Long.compareUnsigned(from, reach) > 0 ? from : reach + 1,
        change -> change.statement() == id,
        summary.by() == Signers.EXPIRY);
  }

  static TapdbException unknown(long id) {
    return new TapdbException(
        ErrorCode.NO_SUCH_KEY,
        "no statement " + StatementIds.show(id) + " is known; listUndo shows those that are");
  }

  private static Selection of(Mistake.Span span, ReadView view, long reach) {
    CollectionEntry collection = view.catalog().find(span.namespace());
    long seconds = span.fromMillis() / 1000;
    long firstSecond = UndoSettings.read(view.snapshot()).firstSecond(reach);
    String obstacle = "";
    if (collection == null) {
      obstacle = "it does not exist; if it was dropped, undo that statement";
    } else if (seconds < firstSecond) {
      obstacle = "old values are kept only since " + Instant.ofEpochSecond(firstSecond);
    }
    Set<Long> signers = Signers.read(view.snapshot(), (by, name) -> span.isBy(name)).keySet();
    boolean byAnyone = span.user() == null && span.application() == null;
    long id = span.id();
    long from = seconds << Integer.SIZE;
    return new Selection(
        List.of(
            new Target(
                span.namespace(), collection == null ? null : collection.uuid(), null, obstacle)),
        Long.compareUnsigned(from, reach) > 0 ? from : reach + 1,
        change ->
            change.statement() == id
                || (change.wallMillis() >= span.fromMillis()
                    && change.wallMillis() <= span.untilMillis()
                    && !StatementIds.isUndo(change.statement())
                    && (byAnyone || signers.contains(change.by()))),
        !byAnyone && signers.contains(Signers.EXPIRY));
  }
}
