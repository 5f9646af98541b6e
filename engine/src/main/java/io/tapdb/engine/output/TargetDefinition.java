// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.catalog.TimeSeries;
import io.tapdb.engine.link.LinkOptions;
import java.util.List;

/**
 * The options and indexes of the collection that {@code $out} replaces, which the new content gets
 * as well.
 *
 * @param indexes the specifications of all indexes except the one on {@code _id}
 * @param isNew whether there is no such collection, so that the default indexes apply
 */
record TargetDefinition(
    Doc options, List<Doc> indexes, List<SearchIndexEntry> searchIndexes, boolean isNew) {
  static TargetDefinition ofNew(Doc options) {
    return new TargetDefinition(options, List.of(), List.of(), true);
  }

  /**
   * The definition of a collection, which need not exist.
   *
   * @param series the stored form of the option {@code timeseries} that it must have, or missing
   */
  static TargetDefinition of(Namespace target, Value series, ReadView view) {
    CollectionEntry present = view.find(target);
    if (!series.isMissing() && (present != null || view.catalog().view(target) != null)) {
      checkSeries(
          target,
          series,
          present == null ? Value.MISSING : present.options().get(TimeSeries.OPTION));
    }
    if (present == null) {
      view.catalog().refuseView(target);
      return ofNew(new DocWriter().put(TimeSeries.OPTION, series).build());
    }
    if (LinkOptions.areIn(present.options())) {
      throw new TapdbException(
          ErrorCode.USER_WRITES_BLOCKED,
          "User writes blocked: " + target + " is written by links, so $out cannot replace it");
    }
    Retention.checkPurge(present);
    if (present.isCapped()) {
      throw new TapdbException(
          QueryErrorCode.OUT_INTO_CAPPED,
          "namespace '" + target + "' is capped so it can't be used for $out");
    }
    return new TargetDefinition(
        present.options(),
        present.secondaryIndexes().stream().map(IndexEntry::spec).toList(),
        present.searchIndexes(),
        false);
  }

  private static void checkSeries(Namespace target, Value asked, Value present) {
    if (present.isMissing()) {
      throw new TapdbException(
          QueryErrorCode.OUT_INTO_ORDINARY,
          "$out cannot turn " + target + " into a time series collection; drop it first");
    }
    if (!present.sameBytes(asked)) {
      throw new TapdbException(
          QueryErrorCode.OUT_INTO_OTHER_SERIES,
          "'timeseries' of $out is " + asked + ", but " + target + " has " + present);
    }
  }

  /** Refuses to replace a collection whose definition has changed meanwhile. */
  void check(Namespace target, TargetDefinition now) {
    boolean same = options.sameBytes(now.options) && indexes.size() == now.indexes.size();
    for (int i = 0; same && i < indexes.size(); i++) {
      same = indexes.get(i).sameBytes(now.indexes.get(i));
    }
    if (!same || !versions().equals(now.versions())) {
      throw new TapdbException(
          ErrorCode.COMMAND_FAILED,
          "options or indexes of target collection "
              + target
              + " changed during processing; the collection was not replaced, run $out again");
    }
  }

  private List<String> versions() {
    return searchIndexes.stream().map(each -> each.id() + "/" + each.version()).toList();
  }
}
