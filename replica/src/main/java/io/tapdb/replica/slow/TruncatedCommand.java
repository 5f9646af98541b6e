// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;

/**
 * A command as logs, {@code currentOp} and the profiler show it: without {@link Secrets}, complete
 * if it is small, otherwise its beginning as text, and its comment beside that. The rest is not
 * even parsed, so a large batch costs no more than a small one.
 */
public final class TruncatedCommand {
  /** The size of the largest command that is shown complete, not counting its comment. */
  public static final int MAX_BYTES = 4096;

  /** A longer comment is left out. */
  static final int MAX_COMMENT_BYTES = 16 << 10;

  /** Nothing longer is the name of a command, or of a collection. */
  private static final int MAX_NAME_BYTES = 512;

  private static final String COMMENT = "comment";

  private TruncatedCommand() {}

  /** Writes the command as a field with that name. */
  public static void write(String name, Doc command, DocWriter into) {
    write(name, command, MAX_BYTES, into);
  }

  /** The same with a limit below {@link #MAX_BYTES}. */
  public static void write(String name, Doc command, int maxBytes, DocWriter into) {
    into.put(name, of(command, command, command.get(COMMENT), false, maxBytes));
  }

  /**
   * What is shown of a command, or of a part such as a statement, masked as the command would be.
   *
   * @param comment its own or one that it inherits; missing for none
   * @param named whether a long one still begins with its first field, as in MongoDB's log
   */
  static Doc of(Doc command, Doc part, Value comment, boolean named) {
    return of(command, part, comment, named, MAX_BYTES);
  }

  private static Doc of(Doc command, Doc part, Value comment, boolean named, int maxBytes) {
    Value kept = comment.length() <= MAX_COMMENT_BYTES ? comment : Value.MISSING;
    boolean hasOwn = part.has(COMMENT);
    if (part.length() - (hasOwn ? kept.length() : 0) <= maxBytes) {
      return Secrets.maskBeginning(command, hasOwn || kept.isMissing() ? part : with(part, kept));
    }
    DocWriter beginning = new DocWriter(2 * MAX_BYTES);
    copy(part, maxBytes, beginning);
    Doc masked = Secrets.maskBeginning(command, with(beginning.build(), kept));
    Doc quoted = masked.without(COMMENT);
    DocWriter shown = new DocWriter(2 * MAX_BYTES);
    if (named) {
      writeName(quoted, shown);
    }
    String text = quoted.toString();
    return shown
        .put("$truncated", text.substring(0, Math.min(text.length(), maxBytes)))
        .put(COMMENT, masked.get(COMMENT))
        .build();
  }

  private static Doc with(Doc part, Value comment) {
    return new DocWriter().copyAllBut(part, COMMENT).put(COMMENT, comment).build();
  }

  private static void writeName(Doc command, DocWriter into) {
    FieldCursor first = command.fields();
    if (first.next() && first.name().length() <= MAX_NAME_BYTES) {
      Value target = first.value();
      into.put(first.name(), target.length() <= MAX_NAME_BYTES ? target : Value.of("..."));
    }
  }

  /** Copies fields as long as there is room, and truncates the one that does not fit. */
  private static void copy(Doc from, int room, DocWriter into) {
    int left = room;
    FieldCursor field = from.fields();
    while (left > 0 && field.next()) {
      int bytes = field.elementEnd() - field.elementStart();
      if (bytes <= left) {
        into.copy(field);
      } else if (field.value().isArray()) {
        copy(field.value().doc(), left, into.openArray(field.name()));
        into.close();
      } else if (field.value().isDocument()) {
        copy(field.value().doc(), left, into.open(field.name()));
        into.close();
      }
      left -= bytes;
    }
  }
}
