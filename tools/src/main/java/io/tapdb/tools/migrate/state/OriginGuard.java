// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.document.TimestampOrder.later;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Session;
import io.tapdb.tools.migrate.side.Side;
import java.util.List;
import java.util.Optional;

/**
 * Stops a migration from following an origin that was abandoned or replaced.
 *
 * <p>The migration's state is at the target, so abandoning it at the origin alone leaves a marker
 * there. A lost origin may also come back empty at the same addresses; following it would drop the
 * only remaining data.
 */
public record OriginGuard(Side origin, Ledger ledger) {
  private static final Namespace NOTES = new Namespace(Scope.STATE, "abandoned");

  /**
   * Writes the marker that ends the moves begun from this origin so far.
   *
   * @param names those of one move; empty for all moves
   */
  public static void markAbandoned(Side origin, List<String> names) {
    try (Session session = origin.session()) {
      session.insert(NOTES, List.of(doc("ns", names, "at", Value.timestamp(origin.now()))));
    }
  }

  /** Why the move cannot go on, if it cannot. */
  public Optional<String> refusal() {
    Doc row = ledger.row(Ledger.MOVES);
    Move move = Move.of(row);
    if (move.isAbandoned()) {
      return Optional.of(abandonedAt(ledger.target()));
    }
    Doc later =
        doc(
            "ns",
            doc("$in", List.of(List.of(), move.names())),
            "at",
            doc("$gte", Value.timestamp(later(1, number(row, "begun")))));
    Doc find = doc("find", NOTES.collection(), "filter", later);
    if (!Side.ifAllowed(() -> origin.first(Scope.STATE, find)).isEmpty()) {
      return Optional.of(abandonedAt(origin));
    }
    if (origin.isReplaced() || (ledger.isWayBack(move) && !hasMoveBefore(move))) {
      return Optional.of(
          origin
              + " is not the cluster that this move began with, or has lost its database tapdb_migrate;"
              + " the target keeps its data, and tapdb migrate takeover --at its URI lets it serve");
    }
    return Optional.empty();
  }

  /** Fails unless the move can go on. */
  public void require() {
    Optional<String> refusal = refusal();
    if (refusal.isPresent()) {
      throw Failure.lasting(refusal.get());
    }
  }

  private boolean hasMoveBefore(Move back) {
    return Ledger.moves(origin).stream().anyMatch(back::isNextAfter);
  }

  static String abandonedAt(Side side) {
    return "this move was ended at "
        + side
        + " by tapdb migrate abandon or takeover; tapdb migrate run --restart begins a new one";
  }
}
