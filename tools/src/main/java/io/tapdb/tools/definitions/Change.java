// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.List;
import java.util.stream.Stream;

/**
 * One difference between the files and a set.
 *
 * @param text says what is done about it
 * @param commands what removes it, in order
 */
record Change(Kind kind, String text, String database, List<Doc> commands) {
  /** What can be done about a difference. */
  enum Kind {
    ON_PRIMARY,
    ON_MEMBERS,
    /** It is only reported. */
    LEFT,
    /** Nothing is applied, because the result would not be what the files say. */
    IMPOSSIBLE
  }

  static Change of(String text, String database, DocWriter... commands) {
    return new Change(
        Kind.ON_PRIMARY, text, database, Stream.of(commands).map(DocWriter::build).toList());
  }

  boolean hasCommands() {
    return !commands.isEmpty();
  }

  static Change left(String text) {
    return new Change(Kind.LEFT, text, "", List.of());
  }

  static Change impossible(String text) {
    return new Change(Kind.IMPOSSIBLE, text, "", List.of());
  }
}
