// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * A column that is declared as for mongoimport, such as {@code born.date(2006-01-02)}.
 *
 * @param name the path of its field; empty for a column that is not declared
 * @param type the name of its type, in lower case
 * @param argument what stands between the parentheses
 */
record TypedColumn(String name, String type, String argument, CellReader reader) {
  private static final String TYPES =
      "auto, binary, boolean, date, date_go, date_ms, date_oracle, decimal, double, int32, int64"
          + " and string";
  private static final String AUTO = "auto";
  private static final Set<String> OF_NUMBERS = Set.of(AUTO, "decimal", "double", "int32", "int64");

  private static final Pattern DECLARATION = Pattern.compile("(?s)(.*)\\.([A-Za-z]\\w*)\\((.*)\\)");
  private static final Pattern UNCLOSED = Pattern.compile("(?s).*\\.[A-Za-z]\\w*\\(.*");
  private static final Pattern SEVERAL = Pattern.compile("\\.[A-Za-z]\\w*\\(.*\\)[,;|\\s]");
  private static final Pattern ESCAPED = Pattern.compile("\\\\([\\\\(),])");

  /** Makes a value of a cell. */
  @FunctionalInterface
  interface CellReader {
    BsonValue read(String cell) throws Misfit;
  }

  /**
   * Reads a declaration.
   *
   * @throws IllegalArgumentException if it is invalid; the message does not name it
   */
  static TypedColumn of(String declaration) {
    if (declaration.isEmpty()) {
      return new TypedColumn("", "string", "", BsonString::new);
    }
    Matcher parts = DECLARATION.matcher(declaration);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          isUnclosed(declaration)
              ? "it does not end with ); in a header line, a column that contains the separator"
                  + " needs quotes"
              : "it has no type; write NAME.TYPE(), such as zip.string() or count.int32()");
    }
    if (parts.group(1).isEmpty()) {
      throw new IllegalArgumentException("it has no name before its type");
    }
    if (SEVERAL.matcher(parts.group(1)).find()) {
      throw new IllegalArgumentException(
          "it declares several columns; check --separator, and give each a line in --fieldFile");
    }
    String type = parts.group(2).toLowerCase(Locale.ROOT);
    String argument = ESCAPED.matcher(parts.group(3)).replaceAll("$1");
    return new TypedColumn(parts.group(1), type, argument, readerOf(type, argument));
  }

  /** Whether a name has the form of a declaration. */
  static boolean isDeclaration(String name) {
    return DECLARATION.matcher(name).matches();
  }

  /** The declarations of a list that was split at all commas, also at those in layouts. */
  static List<String> rejoined(List<String> pieces) {
    List<String> all = new ArrayList<>();
    for (String piece : pieces) {
      all.add(!all.isEmpty() && isUnclosed(all.getLast()) ? all.removeLast() + "," + piece : piece);
    }
    return all;
  }

  private static boolean isUnclosed(String declaration) {
    return UNCLOSED.matcher(declaration).matches()
        && !ESCAPED.matcher(declaration).replaceAll("_").strip().endsWith(")");
  }

  private static CellReader readerOf(String type, String argument) {
    return switch (type) {
      case "binary" -> binary(argument);
      case "date", "date_go" -> date(DateDialect.GO, argument);
      case "date_ms" -> date(DateDialect.MS, argument);
      case "date_oracle" -> date(DateDialect.ORACLE, argument);
      default -> {
        CellReader reader = withoutArgument(type);
        if (!argument.isEmpty()) {
          throw new IllegalArgumentException(type + "() takes nothing between its parentheses");
        }
        yield reader;
      }
    };
  }

  private static CellReader withoutArgument(String type) {
    return switch (type) {
      case AUTO -> TypedValues::auto;
      case "boolean" -> TypedValues::bool;
      case "decimal" -> TypedValues::decimal;
      case "double" -> TypedValues::float64;
      case "int32" -> TypedValues::int32;
      case "int64" -> TypedValues::int64;
      case "string" -> BsonString::new;
      default ->
          throw new IllegalArgumentException("there is no type " + type + "; there are " + TYPES);
    };
  }

  private static CellReader binary(String encoding) {
    return switch (encoding.toLowerCase(Locale.ROOT)) {
      case "base32" -> TypedValues::base32;
      case "base64" -> TypedValues::base64;
      case "hex" -> TypedValues::hex;
      default -> throw new IllegalArgumentException("binary() takes base32, base64 or hex");
    };
  }

  private static CellReader date(DateDialect dialect, String layout) {
    return layout.isEmpty() ? TypedValues::isoDate : new DateLayout(dialect, layout)::read;
  }

  boolean isAuto() {
    return type.equals(AUTO);
  }

  /** Whether its cells may become numbers. */
  boolean takesNumbers() {
    return OF_NUMBERS.contains(type);
  }

  /** The same column with the type {@code string()}. */
  TypedColumn asText() {
    return new TypedColumn(name, "string", "", BsonString::new);
  }

  /**
   * The value of a cell.
   *
   * @param mark the decimal mark that the user has named, or null
   */
  BsonValue read(String cell, Notation mark) throws Misfit {
    if (isAuto()) {
      return auto(cell, mark);
    }
    String plain = takesNumbers() ? plain(cell, mark) : cell;
    if (plain == null) {
      throw new Misfit("it is no number with a decimal comma");
    }
    return reader.read(plain);
  }

  /** The value of a cell of the type {@code auto()}. */
  static BsonValue auto(String cell, Notation mark) {
    String plain = plain(cell, mark);
    BsonValue value = plain == null ? null : TypedValues.auto(plain);
    return value != null && value.isNumber() ? value : new BsonString(cell);
  }

  /** A number with a decimal point and without groups; null if the cell contradicts the mark. */
  private static String plain(String cell, Notation mark) {
    String number = mark == null ? null : mark.toJson(cell);
    if (number != null) {
      return number;
    }
    return mark == Notation.COMMA && cell.contains(".") ? null : cell;
  }
}
