// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;

/** Describes the diff of an update as events do: by the dotted paths of fields. */
final class UpdateDescription {
  /**
   * A path in the document.
   *
   * @param before the path of the document or array that contains it; null at the top
   * @param part the name of the field, or the index in an array
   * @param name that part as text
   * @param ambiguous whether the text could mean another path
   */
  private record Path(Path before, Value part, String name, boolean ambiguous) {
    static Path field(Path before, String name) {
      boolean unclear = name.indexOf('.') >= 0 || FieldPath.arrayIndex(name) >= 0;
      return below(before, Value.of(name), name, unclear);
    }

    static Path element(Path before, int index) {
      return below(before, Value.of(index), Integer.toString(index), false);
    }

    private static Path below(Path before, Value part, String name, boolean unclear) {
      return new Path(before, part, name, unclear || (before != null && before.ambiguous));
    }

    /** The whole path with dots. */
    StringBuilder text() {
      return before == null ? new StringBuilder(name) : before.text().append('.').append(name);
    }

    void write(DocWriter array) {
      if (before != null) {
        before.write(array);
      }
      array.add(part);
    }
  }

  private final DocWriter updated = new DocWriter();
  private final DocWriter removed = DocWriter.array();
  private final DocWriter truncated = DocWriter.array();
  private final DocWriter disambiguated = new DocWriter();
  private final boolean disambiguate;
  private final int maxBytes;

  private UpdateDescription(boolean disambiguate, int maxBytes) {
    this.disambiguate = disambiguate;
    this.maxBytes = maxBytes;
  }

  /**
   * The description; null if it exceeds a size. It repeats the path for each changed field, so it
   * can be thousands of times as large as the diff.
   *
   * @param disambiguate whether it lists the parts of paths that could mean several
   */
  static Doc of(Doc diff, boolean disambiguate, int maxBytes) {
    UpdateDescription description = new UpdateDescription(disambiguate, maxBytes);
    description.document(null, diff);
    if (!description.fits()) {
      return null;
    }
    DocWriter all =
        new DocWriter()
            .put("updatedFields", description.updated.build())
            .put("removedFields", description.removed.buildArray())
            .put("truncatedArrays", description.truncated.buildArray());
    if (disambiguate) {
      all.put("disambiguatedPaths", description.disambiguated.build());
    }
    return all.build();
  }

  private boolean fits() {
    return updated.size() + removed.size() + truncated.size() + disambiguated.size() <= maxBytes;
  }

  private void document(Path path, Doc diff) {
    FieldCursor section = diff.fields();
    while (fits() && section.next()) {
      switch (section.name()) {
        case "d" -> {
          FieldCursor field = section.value().doc().fields();
          while (fits() && field.next()) {
            removed.add(noted(Path.field(path, field.name())));
          }
        }
        case "u", "i" -> {
          FieldCursor field = section.value().doc().fields();
          while (fits() && field.next()) {
            updated.put(noted(Path.field(path, field.name())), field.value());
          }
        }
        default -> nested(Path.field(path, section.name().substring(1)), section.value().doc());
      }
    }
  }

  private void nested(Path path, Doc diff) {
    FieldCursor first = diff.fields();
    if (first.next() && first.nameIs("a") && first.type() == BsonTypes.BOOLEAN) {
      array(path, first);
    } else {
      document(path, diff);
    }
  }

  /** Describes the changes of an array, which follow the marker at the cursor. */
  private void array(Path path, FieldCursor change) {
    while (fits() && change.next()) {
      if (change.nameIs("l")) {
        truncated.addOpen().put("field", noted(path)).put("newSize", change.value()).close();
        continue;
      }
      Path element = Path.element(path, Integer.parseInt(change.name().substring(1)));
      if (change.nameStartsWith('u')) {
        updated.put(noted(element), change.value());
      } else {
        nested(element, change.value().doc());
      }
    }
  }

  private String noted(Path path) {
    String text = path.text().toString();
    if (disambiguate && path.ambiguous()) {
      disambiguated.openArray(text);
      path.write(disambiguated);
      disambiguated.close();
    }
    return text;
  }
}
