// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

import java.util.Arrays;
import java.util.List;

/** A dotted path such as {@code a.b.0}, split into its parts. */
public final class FieldPath {
  /**
   * Each part takes fifty bytes. No document is nearly so deep, so the last of these parts can
   * stand for all further ones.
   */
  private static final int MAX_PARTS = 1024;

  private final String text;
  private final String[] parts;
  private final int from;

  /** Made when they are first wanted, for all who walk this path. */
  private volatile FieldName[] names;

  private FieldPath(String text, String[] parts, int from) {
    this.text = text;
    this.parts = parts;
    this.from = from;
  }

  /** Splits the path at its dots; empty parts are kept for the caller to reject. */
  public static FieldPath of(String path) {
    return new FieldPath(path, path.indexOf('.') < 0 ? new String[] {path} : split(path), 0);
  }

  private static String[] split(String path) {
    int dots = (int) path.chars().filter(c -> c == '.').limit(MAX_PARTS - 1).count();
    String[] parts = new String[dots + 1];
    int start = 0;
    for (int i = 0; i < dots; i++) {
      int dot = path.indexOf('.', start);
      parts[i] = path.substring(start, dot);
      start = dot + 1;
    }
    parts[dots] = path.substring(start);
    return parts;
  }

  /** A {@link #part}, prepared to be looked up in many documents. */
  public FieldName name(int index) {
    FieldName[] known = names;
    if (known == null) {
      known = new FieldName[size()];
      Arrays.setAll(known, i -> new FieldName(part(i)));
      names = known;
    }
    return known[index];
  }

  /** The whole path, even if this is a {@link #rest}. */
  public String text() {
    return text;
  }

  public String first() {
    return parts[from];
  }

  public int size() {
    return parts.length - from;
  }

  public String part(int index) {
    return parts[from + index];
  }

  public boolean isLast() {
    return from == parts.length - 1;
  }

  /** The path after the first part; there must be one. */
  public FieldPath rest() {
    if (isLast()) {
      throw new IllegalStateException("no path after the last part of " + text);
    }
    return new FieldPath(text, parts, from + 1);
  }

  /** The path of so many of its first parts. */
  public FieldPath prefix(int size) {
    return of(String.join(".", parts().subList(0, size)));
  }

  public List<String> parts() {
    return Arrays.asList(parts).subList(from, parts.length);
  }

  public boolean hasEmptyPart() {
    String last = parts[parts.length - 1];
    return parts().contains("") || (parts.length == MAX_PARTS && ('.' + last + '.').contains(".."));
  }

  /** Whether one of the paths is a prefix of the other, or both are equal. */
  public boolean overlaps(FieldPath other) {
    int shared = Math.min(size(), other.size());
    for (int i = 0; i < shared; i++) {
      if (!part(i).equals(other.part(i))) {
        return false;
      }
    }
    return true;
  }

  /** The array index this part denotes, or -1 when it is not a plain decimal number. */
  public static int arrayIndex(String part) {
    int length = part.length();
    if (length == 0 || length > 9 || (length > 1 && part.charAt(0) == '0')) {
      return -1;
    }
    int index = 0;
    for (int i = 0; i < length; i++) {
      char c = part.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      index = index * 10 + (c - '0');
    }
    return index;
  }

  /**
   * Removes leading zeros if the part denotes an array index, and returns other parts unchanged.
   * Only paths of updates may write an index with leading zeros; elsewhere such a part is a field
   * name.
   */
  public static String withoutLeadingZeros(String part) {
    int from = 0;
    while (from < part.length() - 1 && part.charAt(from) == '0') {
      from++;
    }
    String plain = part.substring(from);
    return arrayIndex(plain) < 0 ? part : plain;
  }

  /** The value at this path through documents only; a path through an array gives no value. */
  public Value valueIn(Doc document) {
    Doc at = document;
    for (int i = from; i < parts.length - 1; i++) {
      Value value = at.get(parts[i]);
      if (!value.isDocument()) {
        return Value.MISSING;
      }
      at = value.doc();
    }
    return at.get(parts[parts.length - 1]);
  }

  @Override
  public String toString() {
    return text;
  }
}
