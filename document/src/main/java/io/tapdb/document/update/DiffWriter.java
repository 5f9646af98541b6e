// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldNameTable;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes the diff of two documents by reading both in parallel.
 *
 * <p>Fields of the old document that are not at the same position in the sequence of the new one
 * are removed, and fields of the new document after the last common one are added at the end. So a
 * field that moved is removed and added, and every order can be expressed, though not always
 * compactly.
 */
final class DiffWriter {
  /**
   * What MongoDB counts for {@code {$v: 2, diff: …}} around the diff. It decides whether streams
   * show an update or a replacement.
   */
  static final int WRAPPING = 15;

  static final char REPLACEMENT_CHARACTER = 0xFFFD;

  /** The paths that the diff follows; null to write as few bytes as possible. */
  private final PathNode paths;

  private final int maxBytes;
  private final Set<String> touched = new HashSet<>();
  private final List<String> removed = new ArrayList<>();
  private DocWriter updates;
  private DocWriter inserts;
  private DocWriter nested;
  private boolean ambiguous;

  private DiffWriter(PathNode paths, int maxBytes) {
    this.paths = paths;
    this.maxBytes = maxBytes;
  }

  static Doc between(Doc before, Doc after) {
    return before.sameBytes(after)
        ? Doc.EMPTY
        : documents(null, before, after, after.length() - WRAPPING);
  }

  /** The diff that goes as deep as these paths; null if ambiguous field names prevent it. */
  static Doc along(PathNode paths, Doc before, Doc after) {
    return documents(paths, before, after, Integer.MAX_VALUE);
  }

  /** The diff if it is smaller than {@code maxBytes}, otherwise null. */
  private static Doc documents(PathNode paths, Doc before, Doc after, int maxBytes) {
    DiffWriter diff = new DiffWriter(paths, maxBytes);
    diff.walk(before, after);
    if (diff.isHopeless() || diff.repeats(after) || (diff.movesFields() && diff.repeats(before))) {
      return null;
    }
    Doc result = diff.build();
    return result.length() < maxBytes ? result : null;
  }

  private void walk(Doc before, Doc after) {
    FieldCursor old = before.fields();
    FieldCursor now = after.fields();
    boolean more = now.next();
    Set<String> takenOut = new LinkedHashSet<>();
    while (old.next()) {
      if (more && old.nameIsSame(now)) {
        compare(old, now);
        more = now.next();
      } else {
        ambiguous |= !takenOut.add(old.name());
      }
      if (isHopeless()) {
        return;
      }
    }
    for (; more && !isHopeless(); more = now.next()) {
      String name = now.name();
      takenOut.remove(name);
      touch(name);
      inserts = open(inserts);
      inserts.copy(now);
    }
    for (String name : takenOut) {
      touch(name);
      removed.add(name);
    }
  }

  private void compare(FieldCursor old, FieldCursor now) {
    if (old.valueIsSame(now)) {
      return;
    }
    String name = now.name();
    touch(name);
    Doc within = OperatorDiff.below(paths, now, old.value());
    if (within == null) {
      updates = open(updates);
      updates.copy(now);
    } else {
      nested = open(nested);
      nested.put("s" + name, within);
    }
  }

  /** The diff of two documents or two arrays, or null if writing the new value is smaller. */
  static Doc within(Value was, Value is) {
    if (was.isDocument() && is.isDocument()) {
      return documents(null, was.doc(), is.doc(), is.length());
    }
    return was.isArray() && is.isArray() ? ArrayDiff.between(was.doc(), is.doc()) : null;
  }

  private static DocWriter open(DocWriter section) {
    return section == null ? new DocWriter(128) : section;
  }

  private void touch(String name) {
    // bytes that are not UTF-8 are decoded to this character, so the name could not be found again
    ambiguous |= !touched.add(name) || name.indexOf(REPLACEMENT_CHARACTER) >= 0;
  }

  private boolean isHopeless() {
    return ambiguous || size(updates) + size(inserts) + size(nested) > maxBytes;
  }

  private static int size(DocWriter section) {
    return section == null ? 0 : section.size();
  }

  /** Whether fields were added, removed or reordered. */
  private boolean movesFields() {
    return inserts != null || !removed.isEmpty();
  }

  /** Whether a field name used by the diff occurs twice in the document. */
  private boolean repeats(Doc document) {
    if (touched.isEmpty()) {
      return false;
    }
    FieldNameTable names = new FieldNameTable(List.copyOf(touched));
    boolean[] seen = new boolean[names.size()];
    FieldCursor field = document.fields();
    while (field.next()) {
      int i = names.find(field);
      if (i >= 0 && seen[i]) {
        return true;
      }
      if (i >= 0) {
        seen[i] = true;
      }
    }
    return false;
  }

  private Doc build() {
    DocWriter diff = new DocWriter(64 + size(updates) + size(inserts) + size(nested));
    if (!removed.isEmpty()) {
      diff.open("d");
      for (String name : removed) {
        diff.put(name, false);
      }
      diff.close();
    }
    if (updates != null) {
      diff.put("u", updates.build());
    }
    if (inserts != null) {
      diff.put("i", inserts.build());
    }
    if (nested != null) {
      diff.copyAll(nested.build());
    }
    return diff.build();
  }
}
