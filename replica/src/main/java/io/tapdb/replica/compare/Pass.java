// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One walk through all data, as far as it has come.
 *
 * @param number counts the passes of the set
 * @param begun in milliseconds
 * @param place null once it has ended
 * @param entries how many documents and keys were compared
 * @param gaps what was not compared
 */
record Pass(long number, long begun, Place place, long entries, List<Gap> gaps) {
  static final Pass NONE = new Pass(0, 0, null, 0, List.of());

  private static final int MAX_GAPS = 100;

  /**
   * Where a pass goes on.
   *
   * @param from null for the first key
   * @param missed the members that were left out of some range of this table
   */
  record Place(Table table, byte[] from, List<String> missed) {
    static Place startOf(Table table) {
      return new Place(table, null, List.of());
    }
  }

  /**
   * A member was left out of all or a part of some collections and indexes.
   *
   * @param first the first of them
   */
  record Gap(String host, String reason, String first, long count) {
    Doc toDoc() {
      return new DocWriter()
          .put("host", host)
          .put("reason", reason)
          .put("first", first)
          .put("count", count)
          .build();
    }

    static Gap read(Message from) {
      return new Gap(
          from.text("host"), from.text("reason"), from.text("first"), from.number("count"));
    }
  }

  boolean isRunning() {
    return place != null;
  }

  /** Goes on at that place, or ends at null. */
  Pass at(Place next) {
    return new Pass(number, begun, next, entries, gaps);
  }

  /** Has compared so many more entries, up to that key. */
  Pass advanced(byte[] to, long compared) {
    return new Pass(
        number, begun, new Place(place.table(), to, place.missed()), entries + compared, gaps);
  }

  /** Has left a member out of the present table, which has that name. */
  Pass without(String host, String reason, String name) {
    if (place.missed().contains(host)) {
      return this;
    }
    List<Gap> all = new ArrayList<>(gaps);
    int known = 0;
    while (known < all.size()
        && !(all.get(known).host().equals(host) && all.get(known).reason().equals(reason))) {
      known++;
    }
    if (known < all.size()) {
      all.set(known, new Gap(host, reason, all.get(known).first(), all.get(known).count() + 1));
    } else if (all.size() < MAX_GAPS || all.stream().noneMatch(gap -> gap.host().equals(host))) {
      all.add(new Gap(host, reason, name, 1));
    }
    List<String> missed = Stream.concat(place.missed().stream(), Stream.of(host)).toList();
    return new Pass(
        number, begun, new Place(place.table(), place.from(), missed), entries, List.copyOf(all));
  }

  Doc toDoc() {
    DocWriter doc =
        new DocWriter().put("number", number).put("begun", begun).put("entries", entries);
    if (place != null) {
      place
          .table()
          .write(doc.open("place"))
          .put("from", Message.binary(place.from()))
          .putTexts("missed", place.missed())
          .close();
    }
    return doc.putDocs("gaps", gaps.stream().map(Gap::toDoc).toList()).build();
  }

  static Pass read(Message from) {
    Message at = from.has("place") ? from.part("place") : null;
    return new Pass(
        from.number("number"),
        from.number("begun"),
        at == null ? null : new Place(Table.read(at), at.bytes("from"), at.texts("missed")),
        from.number("entries"),
        from.parts("gaps", Gap::read));
  }
}
