// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Base64;
import java.util.List;

/**
 * The place of a hit in the order of its search. It holds values, not a position in an index, so
 * every member can go on from it, also after that hit has been deleted.
 *
 * @param keys for each {@link SortKey} a double if it is the score, else binary data or a null
 * @param part which of the record's embedded documents the hit is, or 0
 */
public record PageToken(List<Value> keys, long recordId, long part) {
  public String encode() {
    DocWriter values = DocWriter.array();
    keys.forEach(values::add);
    Doc all = values.add(Value.of(recordId)).add(Value.of(part)).buildArray().doc();
    return Base64.getEncoder().encodeToString(all.toByteArray());
  }

  static PageToken parse(Spec spec, String name, List<SortKey> order) {
    List<Value> values = decode(spec.text(name));
    int keys = order.size();
    boolean fits = values.size() == keys + 2;
    for (int i = 0; fits && i < values.size(); i++) {
      byte type = values.get(i).type();
      if (i >= keys) {
        fits = type == BsonTypes.INT64;
      } else if (order.get(i).isScore()) {
        fits = type == BsonTypes.DOUBLE && values.get(i).float64() >= 0;
      } else {
        fits = type == BsonTypes.BINARY || type == BsonTypes.NULL;
      }
    }
    if (!fits) {
      throw spec.invalid(name, "is no searchSequenceToken of a search with this sort");
    }
    return new PageToken(
        values.subList(0, keys), values.get(keys).int64(), values.get(keys + 1).int64());
  }

  private static List<Value> decode(String token) {
    try {
      byte[] bytes = Base64.getDecoder().decode(token);
      boolean valid = BsonCheck.problem(bytes, 0, bytes.length, 2) == null;
      return valid ? new Doc(bytes).values() : List.of();
    } catch (IllegalArgumentException noBase64) {
      return List.of();
    }
  }
}
