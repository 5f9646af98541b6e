// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.state;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Selection;
import io.tapdb.tools.migrate.catalog.Scope;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Failure;
import io.tapdb.tools.migrate.side.Identity;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A move as it is stored.
 *
 * @param names those of {@code --ns}
 * @param excluded those of {@code --exclude}
 * @param generation one more than that of the move before it between these two, in either direction
 * @param position every change of the origin up to this timestamp is applied
 * @param logins the users and roles that it has brought
 * @param switched the target's timestamp when both sides were found equal for good; 0 before
 * @param ended the target's timestamp when it had its final definitions; 0 before
 * @param isAbandoned whether it was ended at the target without a finish
 */
public record Move(
    String id,
    Identity origin,
    List<String> names,
    List<String> excluded,
    boolean carriesUsers,
    int generation,
    long position,
    Set<String> logins,
    long switched,
    long ended,
    boolean isAbandoned) {
  private static final int FORMAT = 1;

  /** The format of an abandoned move, which makes version 0.7.0 stop too. */
  static final int ABANDONED = 2;

  /** A new one. Two tools that begin the same move at once give it the same id. */
  public static Move begin(
      Identity origin,
      Scope scope,
      boolean carriesUsers,
      int generation,
      long position,
      Set<String> logins) {
    List<String> names = scope.selection().names();
    String id =
        HexFormat.of().toHexDigits(Bsons.checksum(doc("origin", origin.toDoc(), "ns", names)))
            + "-"
            + generation;
    return new Move(
        id,
        origin,
        names,
        scope.excluded(),
        carriesUsers,
        generation,
        position,
        logins,
        0,
        0,
        false);
  }

  static Move of(Doc stored) {
    long format = number(stored, "format");
    if (format != FORMAT && format != ABANDONED) {
      throw Failure.lasting(
          Scope.STATE + ".moves has a move of another version of tapdb: go on with that version");
    }
    return new Move(
        text(stored, "_id"),
        Identity.of(part(stored, "origin")),
        elements(stored, "ns", Value::string),
        elements(stored, "exclude", Value::string),
        isSet(stored, "users"),
        (int) number(stored, "generation"),
        number(stored, "position"),
        new TreeSet<>(elements(stored, "logins", Value::string)),
        number(stored, "switched"),
        number(stored, "ended"),
        format == ABANDONED);
  }

  Doc toDoc() {
    return doc(
        "_id",
        id,
        "format",
        FORMAT,
        "origin",
        origin.toDoc(),
        "ns",
        names,
        "exclude",
        excluded,
        "users",
        carriesUsers,
        "generation",
        generation,
        "begun",
        Value.timestamp(position),
        "position",
        Value.timestamp(position),
        "logins",
        logins);
  }

  /** The move back after this finished one, from its target. */
  public Move reversed(Identity target) {
    return begin(target, scope(), carriesUsers, generation + 1, switched, logins);
  }

  public boolean isSwitched() {
    return switched != 0;
  }

  /** Whether its target follows, or is meant to. */
  public boolean isOpen() {
    return !isSwitched() && !isAbandoned;
  }

  /** Whether it has begun after another move of the same data into the same target. */
  public boolean replaces(Move other) {
    return generation > other.generation
        && origin.matches(other.origin)
        && names.equals(other.names);
  }

  boolean isNextAfter(Move other) {
    return generation == other.generation + 1 && names.equals(other.names);
  }

  public Scope scope() {
    return new Scope(new Selection(names), excluded);
  }

  /**
   * The latest among moves that a command line can mean.
   *
   * @param names empty for any
   */
  public static Optional<Move> choose(List<Move> moves, Identity origin, List<String> names) {
    List<Move> meant =
        moves.stream()
            .filter(
                each ->
                    each.origin.matches(origin) && (names.isEmpty() || names.equals(each.names)))
            .toList();
    List<Move> open = meant.stream().filter(Move::isOpen).toList();
    List<Move> candidates = open.isEmpty() ? meant : open;
    List<List<String>> choices = candidates.stream().map(Move::names).distinct().toList();
    if (choices.size() > 1 && !choices.contains(names)) {
      throw Failure.lasting(
          "there are several moves between these two; choose one with --ns: " + choices);
    }
    return candidates.stream()
        .filter(each -> choices.size() == 1 || each.names.equals(names))
        .max(Comparator.comparingInt(Move::generation));
  }
}
