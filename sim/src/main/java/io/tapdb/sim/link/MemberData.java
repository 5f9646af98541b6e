// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import io.tapdb.replica.data.NodeData;
import io.tapdb.sim.member.SimMember;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the data of a member directly, between two events. */
public final class MemberData {
  private MemberData() {}

  /** Passes on the member's engine, unless the member would refuse a read now. */
  public static void use(SimMember member, Consumer<Engine> reader) {
    if (member.isRunning() && member.view().state().isReadable()) {
      NodeData data = member.node().data();
      boolean unused = data.use(() -> reader.accept(data.engine()));
    }
  }

  /** The newest replicated data. */
  public static ReadView newest(Engine engine) {
    return engine.links().readView(LinkId.of(""), ReadAt.NEWEST);
  }

  /** The documents of a collection, by record id. */
  static NavigableMap<Long, Doc> records(ReadView view, CollectionEntry collection) {
    NavigableMap<Long, Doc> records = new TreeMap<>();
    try (EntryCursor rows = view.snapshot().scan(collection.recordTable(), KeyRange.ALL, false)) {
      while (rows.next()) {
        records.put(Tables.recordId(rows.key()), new Doc(rows.value()));
      }
    }
    return records;
  }
}
