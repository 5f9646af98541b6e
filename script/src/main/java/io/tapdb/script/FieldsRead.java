// SPDX-License-Identifier: Apache-2.0
package io.tapdb.script;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The fields of its document that a script can read, as far as its text shows that. Passing a field
 * to the engine costs more than most scripts do with it, so the others are left out.
 *
 * @param names null if it may read any
 */
record FieldsRead(@Nullable Set<String> names) {
  private static final Pattern DOCUMENT =
      Pattern.compile("\\b(?:this|obj)\\b(?:\\.([A-Za-z_$][\\w$]*+)(?!\\P{ASCII}))?");

  /** What runs other text, reaches the global {@code obj}, or is called with the document. */
  private static final Pattern INDIRECT =
      Pattern.compile(
          "\\\\u|\\.obj\\b|\\b(?:eval|Function|constructor|globalThis|prototype|__\\w+__"
              + "|hasOwnProperty|propertyIsEnumerable|valueOf)\\b");

  static FieldsRead by(String source) {
    if (INDIRECT.matcher(source).find()) {
      return new FieldsRead(null);
    }
    Set<String> names = new HashSet<>();
    Matcher use = DOCUMENT.matcher(source);
    while (use.find()) {
      if (use.group(1) == null) {
        return new FieldsRead(null);
      }
      names.add(use.group(1));
    }
    return new FieldsRead(names);
  }

  /** A document on which the script does the same. */
  Doc of(Doc document) {
    if (names == null) {
      return document;
    }
    DocWriter read = new DocWriter();
    FieldCursor field = document.fields();
    while (field.next()) {
      if (names.contains(field.name())) {
        if (field.type() == BsonTypes.CODE || field.type() == BsonTypes.CODE_WITH_SCOPE) {
          // as a method, it gets the document
          return document;
        }
        read.copy(field);
      }
    }
    return read.build();
  }
}
