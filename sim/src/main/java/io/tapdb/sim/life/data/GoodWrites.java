// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the good writes of one day alone would have left. Each raises one field to a value above all
 * earlier ones, so their order of arrival does not matter.
 */
final class GoodWrites {
  static final List<String> FIELDS = List.of("price", "stock");

  private final int first;
  private final Map<Integer, Write> sent = new HashMap<>();
  private final Set<Write> acknowledged = new HashSet<>();

  record Write(int id, String field, int value) {}

  /** Begins with documents that have this value in each field. */
  GoodWrites(int first) {
    this.first = first;
  }

  /** A value above all so far. */
  int nextValue() {
    return first + sent.size() + 1;
  }

  Write send(int id, String field) {
    Write write = new Write(id, field, nextValue());
    sent.put(write.value(), write);
    return write;
  }

  void acknowledge(Write write) {
    acknowledged.add(write);
  }

  /**
   * What is wrong with a document after the undo.
   *
   * @param conflict its row in the list of conflicts, whose old values count too
   * @param spoiled the fields that the mistake has changed
   */
  Optional<String> judge(
      int id, @Nullable Doc present, @Nullable Doc conflict, List<String> spoiled) {
    if (present == null) {
      return Optional.of("is missing");
    }
    if (conflict != null
        && sent.values().stream()
            .noneMatch(each -> each.id() == id && spoiled.contains(each.field()))) {
      return Optional.of("is listed as a conflict without a later write: " + conflict);
    }
    for (String field : FIELDS) {
      int value = number(present.get(field));
      if (conflict != null && value >= 0) {
        value = Math.max(value, number(conflict.get("old").doc().get(field)));
      }
      boolean isGood = value == first || new Write(id, field, value).equals(sent.get(value));
      if (!isGood || value < least(id, field)) {
        return Optional.of(
            "needs a good "
                + field
                + " from "
                + least(id, field)
                + ": "
                + present
                + ", listed as "
                + conflict);
      }
    }
    return Optional.empty();
  }

  private int least(int id, String field) {
    return acknowledged.stream()
        .filter(each -> each.id() == id && each.field().equals(field))
        .mapToInt(Write::value)
        .reduce(first, Math::max);
  }

  private static int number(Value value) {
    return value.isMissing() ? 0 : value.int32();
  }
}
