// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.HashedKey;
import java.util.ArrayList;
import java.util.List;

/** An index that holds the hash of one of its fields, and the values of the others. */
public final class HashedKind implements IndexKind {
  private static final String NAME = "hashed";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Doc storedKey(Doc keyPattern) {
    int hashed = 0;
    FieldCursor field = keyPattern.fields();
    while (field.next()) {
      KeyPatterns.checkPath(field.name());
      if (field.value().sameBytes(Value.of(NAME))) {
        hashed++;
      } else {
        KeyPatterns.checkDirection(field.name(), field.value());
      }
    }
    if (hashed > 1) {
      throw new TapdbException(
          QueryErrorCode.HASHED_TWICE,
          "A maximum of one index field is allowed to be hashed, but found "
              + hashed
              + " in "
              + keyPattern);
    }
    return keyPattern;
  }

  @Override
  public void complete(Doc given, DocWriter spec) {
    if (KeyPatterns.isSet(given, "unique")) {
      throw new TapdbException(
          QueryErrorCode.HASHED_UNIQUE,
          "A hashed index cannot guarantee uniqueness. Use a regular index.");
    }
  }

  @Override
  public KeySource keys(Doc spec) {
    List<IndexField> fields = new ArrayList<>();
    int hashed = 0;
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      if (field.value().isString()) {
        hashed = fields.size();
        fields.add(new IndexField(FieldPath.of(field.name()), false, IndexField.Form.HASH));
      } else {
        fields.add(IndexField.of(field.name(), field.value()));
      }
    }
    return new Keys(
        List.copyOf(fields),
        hashed,
        KeyPatterns.isSet(spec, "sparse"),
        KeyPatterns.collationOf(spec));
  }

  private record Keys(List<IndexField> fields, int hashed, boolean sparse, Collation collation)
      implements KeySource {
    @Override
    public IndexKeys of(Doc document, KeyMeter meter) {
      Value[] values = new Value[fields.size()];
      for (int i = 0; i < values.length; i++) {
        FieldPath path = fields.get(i).path();
        values[i] = FieldValues.upToArray(path, document);
        if (values[i].isArray()) {
          throw new TapdbException(
              QueryErrorCode.HASHED_ARRAY,
              "hashed indexes do not support array values, but there is an array at the path '"
                  + path
                  + "'");
        }
      }
      if (sparse && FieldValues.areMissing(values)) {
        return IndexKeys.NONE;
      }
      values[hashed] = HashedKey.inIndex(meter.limiting(collation).comparable(values[hashed]));
      IndexKeys.Builder keys = new IndexKeys.Builder(fields, collation, meter);
      keys.add(values);
      return keys.build(0);
    }
  }
}
