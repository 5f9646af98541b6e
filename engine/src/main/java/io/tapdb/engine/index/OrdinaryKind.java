// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.collation.Collation;
import java.util.ArrayList;
import java.util.List;

/** The usual index: the values of its fields, each in ascending or descending order. */
public final class OrdinaryKind implements IndexKind {
  @Override
  public String name() {
    return "ordinary";
  }

  /** It is the kind of the patterns that no other claims. */
  @Override
  public boolean claims(Doc keyPattern) {
    return false;
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      KeyPatterns.checkPath(field.name());
      KeyPatterns.checkDirection(field.name(), field.value());
    }
    return keyPattern;
  }

  @Override
  public KeySource keys(Doc spec) {
    List<IndexField> fields = new ArrayList<>();
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      fields.add(IndexField.of(field.name(), field.value()));
    }
    return new Keys(
        List.copyOf(fields), KeyPatterns.isSet(spec, "sparse"), KeyPatterns.collationOf(spec));
  }

  private record Keys(List<IndexField> fields, boolean sparse, Collation collation)
      implements KeySource {
    @Override
    public IndexKeys of(Doc document, KeyMeter meter) {
      IndexKeys.Builder keys = new IndexKeys.Builder(fields, collation, meter);
      long multikey =
          FieldValues.expand(
              fields,
              document,
              values -> {
                if (!sparse || !FieldValues.areMissing(values)) {
                  keys.add(values);
                }
                meter.work().count(values.length);
                if (meter.mayRefuse()) {
                  keys.checkBytes();
                }
              });
      return keys.build(multikey);
    }
  }
}
