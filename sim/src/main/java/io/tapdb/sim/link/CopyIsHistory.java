// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.link.LinkKind;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkRows;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.oplog.OpTime;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.invariant.RecordHistory.Records;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What any member shows of a link is the origin's committed history up to the position in its own
 * row of that link, for the records that are copied. So each change arrives once and in order, and
 * no failover parts the position from the data.
 */
public final class CopyIsHistory implements Invariant {
  private final LinkedSet target;
  private final LinkedSet other;
  private final Coverage coverage;
  private final Map<Integer, Look> looks = new HashMap<>();

  /** What a member showed last; it may go back when it opens its data again. */
  private static final class Look {
    private final Engine engine;
    private final Map<LinkId, Set<Long>> records = new HashMap<>();
    private OpTime published;

    Look(Engine engine) {
      this.engine = engine;
    }
  }

  CopyIsHistory(LinkedSet target, LinkedSet other, Coverage coverage) {
    this.target = target;
    this.other = other;
    this.coverage = coverage;
  }

  @Override
  public List<String> after(SimMember member) {
    List<String> problems = new ArrayList<>();
    MemberData.use(
        member,
        engine -> {
          Look look =
              looks.compute(
                  member.place(),
                  (place, last) -> last != null && last.engine == engine ? last : new Look(engine));
          if (!engine.published().equals(look.published)) {
            look.published = engine.published();
            check(look, false, problems);
            check(look, true, problems);
          }
        });
    return problems.stream().map(problem -> member + ": " + problem).toList();
  }

  private void check(Look look, boolean local, List<String> problems) {
    try (ReadView view = look.engine.links().readView(new LinkId("", local), ReadAt.NEWEST)) {
      for (CollectionEntry collection : view.catalog().all()) {
        for (CollectionLink link : LinkOptions.of(collection)) {
          LinkRow row = LinkRows.read(view.snapshot(), link.id());
          check(
                  look,
                  link,
                  row == null ? LinkRow.fresh(link.id()) : row,
                  MemberData.records(view, collection))
              .ifPresent(problem -> problems.add(describe(collection, row, problem)));
        }
      }
    }
  }

  static String describe(CollectionEntry collection, LinkRow row, String problem) {
    return collection.namespace()
        + ": "
        + problem
        + "; row "
        + (row == null ? "missing" : row.encode());
  }

  private Optional<String> check(
      Look look, CollectionLink link, LinkRow row, NavigableMap<Long, Doc> records) {
    if (row.position().isCopying() && row.position().copiedTo() > 0) {
      coverage.count(Coverage.Event.PARTIAL_COPY);
    }
    Records origin = (link.from().isRemote() ? other : target).history().of(row.origin());
    boolean isSource = link.kind() == LinkKind.SOURCE;
    NavigableMap<Long, Doc> shown = isSource ? byOriginsIds(records, origin) : records;
    Set<Long> earlier = look.records.put(link.id(), shown.keySet());
    Copy copy = new Copy(origin, row, shown, earlier == null ? Set.of() : earlier);
    if (isSource) {
      return copy.asSource();
    }
    return link.filter().isEmpty() ? copy.asMirror() : copy.asFiltered(OriginWrites::isLarge);
  }

  /** A source has record ids of its own; no {@code _id} is used twice in a run. */
  private static NavigableMap<Long, Doc> byOriginsIds(Map<Long, Doc> records, Records origin) {
    Map<Integer, Doc> byKey = new HashMap<>();
    records.values().forEach(document -> byKey.put(document.get("_id").int32(), document));
    NavigableMap<Long, Doc> shown = new TreeMap<>();
    origin
        .all()
        .forEach(
            (id, versions) ->
                shown.compute(id, (any, none) -> byKey.get(versions.first().get("_id").int32())));
    return shown;
  }
}
