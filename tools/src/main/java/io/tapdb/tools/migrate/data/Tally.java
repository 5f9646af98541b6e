// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.fields;
import static io.tapdb.tools.migrate.side.Bsons.number;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Bsons;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The checksums of some measurements, from which equal ones are struck. Servers keep neither the
 * order of their fields nor that within the meta field, and only TapDB gives each an {@code _id}.
 */
final class Tally {
  /**
   * What stands for a measurement.
   *
   * @param id the checksum of its {@code _id}; 0 if it has none
   */
  record Print(long content, long id, long time) {
    static Print of(Doc measurement, String timeField, String metaField) {
      Map<String, Value> fields = new TreeMap<>(fields(measurement));
      Value id = fields.remove("_id");
      fields.computeIfPresent(metaField, (name, meta) -> Bsons.sorted(meta));
      return new Print(
          Bsons.checksum(Bsons.of(fields)),
          id == null ? 0 : Bsons.checksum(doc("", id)),
          number(measurement, timeField));
    }
  }

  private final Map<Long, List<Print>> byContent = new HashMap<>();

  /** How many of a content were struck without an id, so that it is still open which of them. */
  private final Map<Long, Integer> claims = new HashMap<>();

  private long added;

  long added() {
    return added;
  }

  void add(Print print) {
    added++;
    byContent.computeIfAbsent(print.content(), any -> new ArrayList<>(1)).add(print);
  }

  /** Removes one that differs at most by lacking or having an {@code _id}, if there is one. */
  boolean strike(Print print) {
    if (strikeExactly(print) || strikeExactly(new Print(print.content(), 0, print.time()))) {
      return true;
    }
    if (print.id() != 0 || unclaimed(print.content()) == 0) {
      return false;
    }
    claims.merge(print.content(), 1, Integer::sum);
    return true;
  }

  /** Removes an equal one, if there is one. */
  boolean strikeExactly(Print print) {
    return unclaimed(print.content()) > 0 && byContent.get(print.content()).remove(print);
  }

  private int unclaimed(long content) {
    return byContent.getOrDefault(content, List.of()).size() - claims.getOrDefault(content, 0);
  }

  /** The times of those that are left. */
  LongStream rest() {
    return byContent.keySet().stream()
        .filter(content -> unclaimed(content) > 0)
        .mapToLong(content -> byContent.get(content).getFirst().time());
  }
}
