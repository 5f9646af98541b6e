// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.link.OriginName;
import io.tapdb.replica.feed.FeedGate;
import io.tapdb.replica.feed.FeedMessage;
import io.tapdb.replica.feed.FeedRequest;
import io.tapdb.replica.feed.FeedSubject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * Finds links that lead back to their own target, also through other sets. With each round an
 * origin names the collections from which its documents come, directly or not; a link from another
 * set keeps that list in its row, for those who read from it in turn.
 */
final class Upstream implements FeedGate {
  /** The field with the list, in the answers of feeds and in the notes of rows. */
  static final String NOTE = "upstream";

  private static final int MOST = 256;

  private final LinkHost host;

  Upstream(LinkHost host) {
    this.host = host;
  }

  @Override
  public void describe(FeedRequest request, ReadView view, DocWriter about) {
    if (request.subject() instanceof FeedSubject.OneCollection one) {
      CollectionEntry read = find(view, request.position().collection(), one.namespace());
      if (read != null && LinkOptions.areIn(read.options())) {
        about.put(NOTE, above(read, view));
      }
    }
  }

  private static CollectionEntry find(ReadView view, UUID uuid, Namespace name) {
    CollectionEntry followed = uuid == null ? null : view.catalog().find(uuid);
    return followed == null ? view.catalog().find(name) : followed;
  }

  private Value above(CollectionEntry read, ReadView view) {
    List<Doc> found = new ArrayList<>();
    Set<UUID> visited = new HashSet<>(Set.of(read.uuid()));
    Deque<CollectionLink> links = new ArrayDeque<>(LinkOptions.of(read));
    while (!links.isEmpty() && found.size() < MOST) {
      CollectionLink link = links.remove();
      LinkRow row = LinkRows.read(view.snapshot(), link.id());
      Namespace name = link.from().namespace();
      if (link.from().isRemote()) {
        found.add(place("", name, null, link.from().hosts()));
        found.addAll(row == null ? List.of() : list(row.notes()));
        continue;
      }
      CollectionEntry origin = find(view, row == null ? null : row.origin(), name);
      found.add(place(host.setId(), name, origin == null ? null : origin.uuid(), List.of()));
      if (origin != null && visited.add(origin.uuid())) {
        links.addAll(LinkOptions.of(origin));
      }
    }
    return array(found);
  }

  /** A collection, by whatever is known of it. */
  private static Doc place(String setId, Namespace name, UUID uuid, List<String> hosts) {
    DocWriter place =
        new DocWriter()
            .put("set", setId)
            .put("ns", name.toString())
            .put("uuid", CollectionEntry.valueOf(uuid))
            .openArray("hosts");
    hosts.forEach(place::add);
    return place.close().build();
  }

  private static Value array(List<Doc> places) {
    DocWriter array = DocWriter.array();
    places.stream().limit(MOST).forEach(array::add);
    return array.buildArray();
  }

  private static List<Doc> list(Doc holder) {
    List<Doc> places = new ArrayList<>();
    FieldCursor each = (holder.get(NOTE).isArray() ? holder.get(NOTE).doc() : Doc.EMPTY).fields();
    while (each.next()) {
      if (each.value().isDocument()) {
        places.add(each.value().doc());
      }
    }
    return places;
  }

  /** The origin of a round, and all that is above it. */
  static Value of(FeedMessage round, OriginName from) {
    List<Doc> places = new ArrayList<>();
    UUID uuid = round.position().collection();
    places.add(place(round.origin().setId(), from.namespace(), uuid, List.of()));
    places.addAll(list(round.about()));
    return array(places);
  }

  /** Whether documents of that collection flow into the origin of a round. */
  static boolean includes(FeedMessage round, UUID target) {
    Value uuid = CollectionEntry.valueOf(target);
    return target.equals(round.position().collection())
        || list(round.about()).stream().anyMatch(place -> place.get("uuid").sameBytes(uuid));
  }

  /** The same for a target that may not exist yet, in the set with that id and those members. */
  static boolean includes(
      FeedMessage round, OriginName from, Namespace target, String setId, Set<String> hosts) {
    Doc all = new DocWriter().put(NOTE, of(round, from)).build();
    return list(all).stream()
        .filter(place -> place.get("ns").sameBytes(Value.of(target.toString())))
        .anyMatch(
            place ->
                (!setId.isEmpty() && place.get("set").sameBytes(Value.of(setId)))
                    || isAtOneOf(place, hosts));
  }

  private static boolean isAtOneOf(Doc place, Set<String> hosts) {
    FieldCursor each =
        (place.get("hosts").isArray() ? place.get("hosts").doc() : Doc.EMPTY).fields();
    while (each.next()) {
      if (each.value().isString() && hosts.contains(each.value().string())) {
        return true;
      }
    }
    return false;
  }

  static TapdbException cycle(Namespace target, OriginName from) {
    return new TapdbException(
        ErrorCode.GRAPH_CONTAINS_CYCLE,
        target + " cannot follow " + from.address() + ", which gets documents from " + target);
  }
}
