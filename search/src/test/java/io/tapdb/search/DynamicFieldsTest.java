// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.searchindex.LeftOut;
import io.tapdb.engine.session.SessionId;
import io.tapdb.engine.write.Transaction;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.text.field.LuceneField;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.store.Directory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: no document keeps the fields of others out of an index, and reports name what is left out.
 */
@Tag("full")
class DynamicFieldsTest {
  private final SearchedEngine engine = new SearchedEngine();
  private final TestEngine test = engine.test;

  DynamicFieldsTest() {
    test.insert("{_id: 0, t: 'tea'}");
    engine.create("default", "{mappings: {dynamic: true}}");
    settle();
  }

  private void settle() {
    test.flushAll();
    engine.settle();
  }

  private static String keys(String prefix, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> prefix + i + (i % 2 == 0 ? ": 1" : ": 'tea'"))
        .collect(Collectors.joining(", "));
  }

  private int found(String path) {
    return engine
        .aggregate(
            "[{$search: {text: {path: " + path + ", query: 'hot green tea', fuzzy: {}}}}]",
            ReadAt.NEWEST)
        .size();
  }

  private List<Integer> incomplete() {
    LeftOut leftOut = engine.status("default").getFirst().leftOut();
    assertThat(leftOut.documents()).isEqualTo(leftOut.examples().size());
    return leftOut.examples().stream().map(each -> each.get("_id").int32()).toList();
  }

  private Directory files() {
    return engine.directories.open(engine.directories.names().iterator().next());
  }

  @Test
  void wideDocumentsLeaveRoomForOthersAndAreNamedWhileTheyExist() {
    test.insert("{_id: 1, " + keys("a", 1100) + ", brand: 'tea'}");
    test.insert("{_id: 2, m: {" + keys("b", 1100) + "}, name: 'tea'}");
    settle();
    test.restart();
    test.insert("{_id: 3, brand: 'tea'}");
    assertThat(found("'brand'")).isPositive();
    settle();
    assertThat(found("'brand'")).isEqualTo(2);
    assertThat(found("'name'")).isOne();
    assertThat(found("{wildcard: '*'}")).isEqualTo(4);
    assertThat(incomplete()).containsExactlyInAnyOrder(1, 2);

    test.delete("{_id: 1}", false);
    test.update("{_id: 2}", "{$unset: {m: 1}}", false, false);
    assertThat(found("'a1099'")).isZero();
    assertThat(incomplete()).isEmpty();
  }

  @Test
  void anUnchangedDocumentGainsItsFieldsOnceThereIsRoom() {
    test.insert("{_id: 1, " + keys("a", 900) + "}", "{_id: 2, " + keys("b", 900) + "}");
    settle();
    assertThat(incomplete()).containsExactly(2);
    test.delete("{_id: 1}", false);
    settle();
    assertThat(found("'b899'")).isOne();
    assertThat(incomplete()).isEmpty();
  }

  @Test
  void anOpenTransactionTakesNoRoom() {
    Transaction open = test.begin(SessionId.of(new UUID(0, 1)), 1);
    test.in(open).insert("{_id: 1, t: 'tea', " + keys("a", 1100) + "}");
    test.in(null);
    assertThat(engine.aggregate("[" + SearchedEngine.text("tea") + "]", ReadAt.in(open)))
        .hasSize(2);
    test.insert("{_id: 2, " + keys("b", 900) + "}");
    assertThat(found("'b899'")).isOne();
    engine.settle();
    assertThat(incomplete()).isEmpty();
  }

  @Test
  void keysThatComeAndGoLeaveNothingBehind() throws IOException {
    for (int round = 1; round <= 6; round++) {
      test.delete("{_id: -1}", false);
      test.insert(
          "{_id: " + round + ", t: 'tea'}", "{_id: -1, " + keys("r" + round + "k", 800) + "}");
      settle();
      assertThat(found("'r" + round + "k799'")).isOne();
    }
    test.delete("{_id: -1}", false);
    var unused = test.engine().search().compact(engine.collection());
    settle();
    try (DirectoryReader reader = DirectoryReader.open(files())) {
      assertThat(FieldInfos.getMergedFieldInfos(reader).size()).isLessThan(10);
    }
    assertThat(found("{wildcard: '*'}")).isEqualTo(7);
    assertThat(engine.count("rebuilds") + engine.count("failures")).isZero();
  }

  @Test
  void filesOfAnEarlierReleaseGainWhatTheyLackWithoutARebuild() throws IOException {
    test.insert("{_id: 1, t: 'tea'}");
    settle();
    spoil();
    test.restart();
    settle();
    assertThat(found("'t'")).isEqualTo(2);
    assertThat(engine.count("rebuilds")).isZero();
  }

  /** As 0.8.0 leaves them: one record is missing, one has a refused path, and no sweep is noted. */
  private void spoil() throws IOException {
    try (DirectoryReader reader = DirectoryReader.open(files());
        IndexWriter writer = new IndexWriter(files(), new IndexWriterConfig())) {
      NumericDocValues hashes = reader.leaves().getFirst().reader().getNumericDocValues("\0hash");
      Document refused = new Document();
      RecordField.addTo(refused, RecordField.of(reader, hashes.nextDoc()));
      refused.add(new NumericDocValuesField("\0hash", hashes.longValue()));
      refused.add(
          new StringField(LuceneField.FORMERLY_REFUSED, LuceneField.mark("", "t"), Field.Store.NO));
      Map<String, String> data = new HashMap<>(reader.getIndexCommit().getUserData());
      Doc note = new Doc(HexFormat.of().parseHex(data.get("note"))).without("swept");
      data.put("note", HexFormat.of().formatHex(note.toByteArray()));
      writer.deleteAll();
      writer.addDocument(refused);
      writer.setLiveCommitData(data.entrySet());
    }
  }
}
