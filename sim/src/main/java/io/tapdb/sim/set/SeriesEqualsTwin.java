// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.sim.invariant.Invariant;
import io.tapdb.sim.link.MemberData;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import io.tapdb.sim.time.Timeline;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The two collections of {@link SeriesWrites} have the same documents; looked at every second on
 * each member.
 */
final class SeriesEqualsTwin implements Invariant {
  private final Timeline timeline;
  private final Coverage coverage;
  private final Map<Integer, Long> checkedIn = new HashMap<>();

  SeriesEqualsTwin(Timeline timeline, Coverage coverage) {
    this.timeline = timeline;
    this.coverage = coverage;
  }

  @Override
  public List<String> after(SimMember member) {
    List<String> problems = new ArrayList<>();
    Long second = timeline.millis() / 1000;
    if (!second.equals(checkedIn.put(member.place(), second))) {
      MemberData.use(
          member,
          engine -> {
            if (differ(engine)) {
              problems.add("the time series of " + member + " differs from its twin");
            }
          });
    }
    return problems;
  }

  private boolean differ(Engine engine) {
    try (ReadView view = MemberData.newest(engine)) {
      CollectionEntry series = view.catalog().find(SeriesWrites.SERIES);
      CollectionEntry twin = view.catalog().find(SeriesWrites.TWIN);
      if (series == null || twin == null || !series.isTimeSeries()) {
        return false;
      }
      if (view.snapshot().flushedTotals(series.recordTable()).records() > 0) {
        coverage.count(Coverage.Event.BLOCKS_COMPARED);
      }
      List<ByteBuffer> expected = documents(view, twin.recordTable());
      return !documents(view, series.recordTable()).equals(expected)
          || !documents(view, Tables.seriesOrder(series.recordTable())).equals(expected);
    }
  }

  private static List<ByteBuffer> documents(ReadView view, int table) {
    List<ByteBuffer> documents = new ArrayList<>();
    try (EntryCursor rows = view.snapshot().scan(table, KeyRange.ALL, false)) {
      while (rows.next()) {
        documents.add(ByteBuffer.wrap(rows.value()));
      }
    }
    documents.sort(null);
    return documents;
  }
}
