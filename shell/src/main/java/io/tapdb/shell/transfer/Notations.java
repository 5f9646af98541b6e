// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static io.tapdb.shell.transfer.Figure.UNCLEAR_COMMA;
import static io.tapdb.shell.transfer.Figure.UNCLEAR_POINT;

import io.tapdb.shell.transfer.ColumnSurvey.Cell;
import io.tapdb.shell.transfer.NumberNotes.Note;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Decides the notation of the columns of a table.
 *
 * <p>The cells of a column count first. If they leave {@code 1.250} open, the other columns decide,
 * and then the separator. Where that is not enough, the table is refused.
 */
final class Notations {
  /** What the separator of a table says about its decimal mark. */
  enum Origin {
    /** Commas between the cells: programs write that, with decimal points. */
    COMMAS,
    /** Semicolons: spreadsheets write that where the comma is the decimal mark. */
    SEMICOLONS,
    /** Another separator, or a single column. */
    UNKNOWN
  }

  private final Origin origin;
  private final Notation given;
  private final NumberNotes notes;

  /** A cell of the table that shows this decimal mark, or null. */
  private final Cell point;

  private final Cell comma;

  /** Whether the commas cannot well be those of lists. */
  private final boolean isCommaCertain;

  /**
   * Weighs what the columns show.
   *
   * @param columns those for which no option of their own decides
   * @param given the decimal mark that the user has named for the table, or null
   */
  Notations(List<ColumnSurvey> columns, Origin origin, Notation given, NumberNotes notes) {
    this.origin = origin;
    this.given = given;
    this.notes = notes;
    this.point = witness(columns, Figure.POINT);
    this.comma = witness(columns, Figure.COMMA);
    this.isCommaCertain =
        origin == Origin.SEMICOLONS
            || columns.stream().anyMatch(ColumnSurvey::hasThousandsAndComma);
  }

  private static Cell witness(List<ColumnSurvey> columns, Figure mark) {
    return columns.stream()
        .map(
            each -> isOfNumbers(each) && each.has(mark) ? each.first(mark) : each.firstAmount(mark))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static boolean isOfNumbers(ColumnSurvey column) {
    return !column.hasOnlyLongGroups() && !column.isOfCodes() && !column.isOfText();
  }

  /**
   * The notation of a column.
   *
   * @throws IllegalArgumentException if it cannot be known; the message names the options
   */
  Notation of(ColumnSurvey column) {
    if (!column.hasNumbers() && !column.has(Figure.CODE)) {
      notes.add(Note.STRAY, column.isOfAmounts() ? column.first(Figure.AMOUNT) : null);
      return given == null ? Notation.JSON : given;
    }
    if (column.isOfCodes()) {
      notes.add(Note.CODES, column.hasOnlyLookalikes() ? null : column.first(Figure.CODE));
      return Notation.NONE;
    }
    if (column.hasOnlyLookalikes()) {
      return Notation.NONE;
    }
    if (given != null) {
      return asGiven(column);
    }
    if (!isOfNumbers(column) || mayBeLists(column)) {
      // what is not JSON stays text; so does 1.250 unless it is known to be 1.25
      boolean isSafe = !column.has(UNCLEAR_POINT) || markOf(column) == Notation.POINT;
      notes.add(Note.TEXT, isSafe ? column.firstNotJson() : column.first(UNCLEAR_POINT));
      return isSafe ? Notation.JSON : Notation.NONE;
    }
    return ofNumbers(column);
  }

  private Notation asGiven(ColumnSurvey column) {
    Figure own = given == Notation.POINT ? Figure.POINT : Figure.COMMA;
    Figure other = given == Notation.POINT ? Figure.COMMA : Figure.POINT;
    Figure grouped = given == Notation.POINT ? UNCLEAR_COMMA : UNCLEAR_POINT;
    if (column.isCommon(other) && !column.has(own) && column.has(grouped)) {
      // 52.521 below 52.52 is not 52521, whatever the other columns have
      notes.add(Note.TEXT, column.first(other));
      return Notation.NONE;
    }
    noteText(column, column.first(other));
    return given;
  }

  private Notation ofNumbers(ColumnSurvey column) {
    if (column.has(Figure.CODE) && !column.hasOnlyWholeNumbers()) {
      throw NumberNotes.numbersOrCodes(column.first(Figure.CODE));
    }
    Notation mark = markOf(column);
    if (mark == null) {
      throw unclear(column);
    }
    if (mark == Notation.COMMA) {
      notes.add(Note.COMMA, firstOf(column, UNCLEAR_POINT, UNCLEAR_COMMA, Figure.COMMA));
    } else if (comma != null && isCommaCertain && column.has(Figure.POINT)) {
      if (column.firstLikeVersion() != null) {
        throw NumberNotes.numbersOrCodes(column.firstLikeVersion());
      }
      notes.add(Note.POINT, column.first(Figure.POINT));
    } else {
      notes.add(
          Note.POINT, isAssumed(column) ? column.first(UNCLEAR_POINT) : column.firstNotJson());
    }
    noteText(column, null);
    return mark;
  }

  /** Whether a column has 1,2 in a table that otherwise has decimal points. */
  private boolean mayBeLists(ColumnSurvey column) {
    return column.has(Figure.COMMA)
        && !column.has(Figure.POINT)
        && !column.has(UNCLEAR_POINT)
        && point != null
        && !isCommaCertain;
  }

  /** The decimal mark of a column, or null if it cannot be known. */
  private Notation markOf(ColumnSurvey column) {
    if (column.has(Figure.POINT)) {
      return column.has(Figure.COMMA) ? null : Notation.POINT;
    }
    if (column.has(Figure.COMMA)) {
      return point == null || isCommaCertain ? Notation.COMMA : null;
    }
    if (!column.has(UNCLEAR_POINT) && !column.has(UNCLEAR_COMMA)) {
      return Notation.POINT;
    }
    if (comma != null) {
      return point == null && (isCommaCertain || !column.has(UNCLEAR_POINT))
          ? Notation.COMMA
          : null;
    }
    return point != null || isAsProgramsWrite(column) ? Notation.POINT : null;
  }

  private boolean isAsProgramsWrite(ColumnSurvey column) {
    return !column.has(UNCLEAR_COMMA)
        && switch (origin) {
          case COMMAS -> true;
          case SEMICOLONS -> false;
          case UNKNOWN -> !column.hasWholeNumbers();
        };
  }

  /** Whether 1.250 is read as 1.25 although something speaks against it, or nothing for it. */
  private boolean isAssumed(ColumnSurvey column) {
    if (!column.has(UNCLEAR_POINT) || column.has(Figure.POINT)) {
      return false;
    }
    if (origin == Origin.COMMAS) {
      return point == null && column.hasWholeNumbers();
    }
    return point == null || column.hasWholeNumbers();
  }

  /** Notes the figures that stay text in a column of numbers. */
  private void noteText(ColumnSurvey column, Cell withOtherMark) {
    notes.add(
        Note.STRAY,
        withOtherMark == null
            ? firstOf(column, Figure.CODE, Figure.LIST, Figure.AMOUNT)
            : withOtherMark);
  }

  private IllegalArgumentException unclear(ColumnSurvey column) {
    if (column.has(Figure.POINT)) {
      return NumberNotes.bothMarks(column.first(Figure.POINT), column.first(Figure.COMMA));
    }
    return NumberNotes.eitherMark(
        firstOf(column, UNCLEAR_POINT, UNCLEAR_COMMA), point == null && comma == null);
  }

  private static Cell firstOf(ColumnSurvey column, Figure... kinds) {
    return Stream.of(kinds).map(column::first).filter(Objects::nonNull).findFirst().orElse(null);
  }
}
