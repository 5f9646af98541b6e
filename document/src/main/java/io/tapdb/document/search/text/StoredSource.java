// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The fields that {@code returnStoredSource} returns. They are cut from the document itself, so the
 * index stores nothing for them.
 *
 * @param include whether the paths are those to keep, or those to leave out
 */
public record StoredSource(boolean include, Set<String> paths) {
  /** Reads the option from a definition, and returns null if nothing is stored. */
  static StoredSource parse(Spec parent, boolean root) {
    if (!parent.raw("storedSource").isDocument()) {
      return parent.flag("storedSource", false) ? new StoredSource(false, Set.of()) : null;
    }
    return parent.read(
        "storedSource",
        spec -> {
          String mode = spec.oneOf("include", "exclude");
          Set<String> paths = new HashSet<>(spec.texts(mode));
          if (root && mode.equals("include")) {
            paths.add("_id");
          } else if (root) {
            paths.remove("_id");
          }
          return new StoredSource(mode.equals("include"), Set.copyOf(paths));
        });
  }

  public Doc cut(Doc document) {
    return !include && paths.isEmpty() ? document : cut(document, "");
  }

  private Doc cut(Doc document, String prefix) {
    DocWriter kept = new DocWriter();
    for (FieldCursor field = document.fields(); field.next(); ) {
      String path = prefix + field.name();
      Value value;
      if (paths.contains(path)) {
        value = include ? field.value() : Value.MISSING;
      } else {
        value = cutBelow(field.value(), path + ".");
      }
      if (!value.isMissing()) {
        kept.put(field, value);
      }
    }
    return kept.build();
  }

  private Value cutBelow(Value value, String prefix) {
    boolean hasParts = value.isDocument() || value.isArray();
    if (!hasParts || paths.stream().noneMatch(path -> path.startsWith(prefix))) {
      return include ? Value.MISSING : value;
    }
    if (value.isDocument()) {
      return Value.of(cut(value.doc(), prefix));
    }
    List<Value> elements = value.doc().values(element -> cutBelow(element, prefix));
    return Value.arrayOf(elements.stream().filter(element -> !element.isMissing()).toList());
  }
}
