// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;

/**
 * A command as logs, {@code currentOp} and the profiler show it: without {@link Secrets}, complete
 * if it is small, otherwise its beginning as text. The rest is not even parsed, so a large batch
 * costs no more than a small one.
 */
public final class TruncatedCommand {
  /** The size of the largest command that is shown complete. */
  public static final int MAX_BYTES = 4096;

  private TruncatedCommand() {}

  /** Writes the command as a field with that name. */
  public static void write(String name, Doc command, DocWriter into) {
    writePart(name, command, command, into);
  }

  /** Writes a part of a command, such as a statement, masked as the command would be. */
  static void writePart(String name, Doc command, Doc part, DocWriter into) {
    if (part.length() <= MAX_BYTES) {
      into.put(name, Secrets.maskBeginning(command, part));
      return;
    }
    DocWriter beginning = new DocWriter(2 * MAX_BYTES);
    copy(part, MAX_BYTES, beginning);
    String text = Secrets.maskBeginning(command, beginning.build()).toString();
    into.open(name)
        .put("$truncated", text.substring(0, Math.min(text.length(), MAX_BYTES)))
        .close();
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
