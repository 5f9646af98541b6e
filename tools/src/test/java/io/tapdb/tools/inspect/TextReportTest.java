// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.election.VoteRecord;
import io.tapdb.engine.StoredData;
import io.tapdb.oplog.LogReport;
import io.tapdb.oplog.LogReport.Damage;
import io.tapdb.oplog.LogReport.SegmentFacts;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.ScrubRecord;
import io.tapdb.replica.data.SyncMarker;
import io.tapdb.server.config.StoredFormat;
import io.tapdb.tools.inspect.DirectoryFacts.MemberFacts;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TextReportTest {
  private static final OpTime FIRST = OpTime.of(1_734_789_000, 1, 2);
  private static final OpTime LAST = OpTime.of(1_734_789_000, 9, 2);

  private static DirectoryFacts facts(SyncMarker sync, int segments, List<Damage> damage) {
    MemberFacts member =
        new MemberFacts(
            Json.parse("{_id: 'rs0', version: 4, term: 2, members: [{_id: 7, host: 'a:1'}]}"),
            0,
            new VoteRecord(2, 0),
            sync,
            0);
    List<SegmentFacts> files =
        IntStream.range(0, segments)
            .mapToObj(i -> new SegmentFacts("file " + i, 64 << 20, FIRST, LAST, 9))
            .toList();
    return new DirectoryFacts(
        "data",
        new StoredFormat("2 (TapDB 0.2.0 or later)", "rocksdb", 1, 1),
        member,
        new StoredData(FIRST, List.of(), List.of()),
        new LogReport(files, damage, LAST, null, true, damage.isEmpty() ? null : "refused"),
        Map.of("oplog", 3L << 30),
        new ScrubRecord.Passes(null, null),
        true,
        List.of());
  }

  @Test
  void controlCharactersInStoredNamesAreEscaped() {
    SyncMarker copying = new SyncMarker("b\u001b[2J\n:2", OpTime.NULL, OpTime.NULL, 5);
    assertThat(TextReport.of(facts(copying, 0, List.of()))).contains("b\\u001b[2J\\u000a:2");
  }

  @Test
  void aWholeMemberIsDescribedInShort() {
    assertThat(TextReport.of(facts(null, 1, List.of())))
        .contains(
            "state         whole\n",
            "format        2 (TapDB 0.2.0 or later), storage engine rocksdb\n",
            "replica set   rs0, configuration version 4, term 2\n",
            "this member   a:1 (_id 7)\n",
            "last vote     term 2, for a:1 (_id 7)\n",
            "stable store  up to 1734789000:1 (term 2, 2024-12-21T13:50:00Z)\n",
            "disk use      oplog 3.0 GB\n")
        .doesNotContain("initial sync", "Damage");
  }

  @Test
  void anUnfinishedInitialSyncIsShownWithItsSyncSource() {
    SyncMarker copying = new SyncMarker("b:2", OpTime.NULL, OpTime.NULL, 5);
    assertThat(TextReport.of(facts(copying, 0, List.of())))
        .contains("initial sync  unfinished: copying from b:2", "oplog         empty");
    SyncMarker copied = new SyncMarker("b:2", FIRST, LAST, 5);
    assertThat(TextReport.of(facts(copied, 1, List.of())))
        .contains("copied from b:2 at 1734789000:1", "replicated to 1734789000:9");
  }

  @Test
  void damageIsShownWithItsNeighboursAndManySegmentsInShort() {
    Damage damage = new Damage("file 3", 77, "it is torn", FIRST, LAST);
    String report = TextReport.of(facts(null, 100, List.of(damage)));
    assertThat(report)
        .contains(
            "DAMAGED, see below; a node takes no writes",
            "oplog/file 3, byte 77: it is torn",
            "last entry before it:  1734789000:1",
            "first entry after it:  1734789000:9",
            "… 90 more, see --json …");
    assertThat(report.lines()).hasSizeLessThan(40);
    assertThat(Json.write(JsonReport.of(facts(null, 100, List.of(damage)))))
        .contains("\"damaged\": true", "\"offset\": 77", "\"file 99\"");
  }
}
