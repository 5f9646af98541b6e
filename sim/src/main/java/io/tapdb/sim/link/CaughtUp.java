// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import static io.tapdb.document.TimestampOrder.isBefore;

import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.link.LinkState;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.sim.member.SimMember;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.Function;

/**
 * Finds the links of a set that have not reached the last change of their origin. The others are
 * equal to it, because of {@link CopyIsHistory}.
 */
record CaughtUp(LinkedSet target, LinkedSet other) {
  /** The mirrors and sources that are behind on the primary. */
  List<String> links() {
    return onPrimary(
        target,
        engine ->
            engine.links().declared().stream()
                .filter(link -> !isCurrent(link, engine.links().row(link.id(), ReadAt.NEWEST)))
                .map(
                    link ->
                        link.target()
                            + " is at "
                            + engine.links().row(link.id(), ReadAt.NEWEST).encode())
                .toList());
  }

  private boolean isCurrent(CollectionLink link, LinkRow row) {
    NavigableSet<Long> changes =
        (link.from().isRemote() ? other : target).history().of(row.origin()).changes();
    return row.state() == LinkState.ENABLED
        && !row.position().isCopying()
        && !changes.isEmpty()
        && !isBefore(row.position().at().timestamp(), changes.last());
  }

  /** How the replicated database differs between the primaries. */
  List<String> cluster() {
    List<String> expected = onPrimary(other, CaughtUp::carried);
    List<String> found = onPrimary(target, CaughtUp::carried);
    return found.equals(expected)
        ? List.of()
        : List.of("the replica has " + found + " instead of " + expected);
  }

  private static List<String> carried(Engine engine) {
    try (ReadView view = MemberData.newest(engine)) {
      return view.catalog().inDatabase(OriginWrites.CARRIED).stream()
          .map(
              each ->
                  List.of(
                          each.namespace(),
                          each.uuid(),
                          each.options(),
                          each.indexes().stream().map(IndexEntry::name).sorted().toList(),
                          MemberData.records(view, each).toString().hashCode())
                      .toString())
          .sorted()
          .toList();
    }
  }

  private static List<String> onPrimary(LinkedSet set, Function<Engine, List<String>> question) {
    List<List<String>> answers = new ArrayList<>();
    SimMember primary = set.primary().get();
    if (primary != null) {
      MemberData.use(primary, engine -> answers.add(question.apply(engine)));
    }
    return answers.isEmpty() ? List.of(set.uri() + " has no primary") : answers.getFirst();
  }
}
