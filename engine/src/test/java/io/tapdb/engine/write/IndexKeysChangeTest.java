// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.store.Tables;
import io.tapdb.testkit.Seeds;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** The changes in an index when a document changes. */
class IndexKeysChangeTest {
  private static final List<String> KEYS =
      List.of("{a: 1}", "{a: -1}", "{'a.b': 1}", "{a: 1, b: -1}", "{'a.b': -1, 'a.c': 1, b: 1}");

  private static IndexEntry index(String key, boolean unique) {
    Doc spec = Json.parse("{name: 'i', key: " + key + ", unique: " + unique + "}");
    return IndexEntry.of(spec, Tables.id(20, Tables.RANGE), false);
  }

  private static List<KeyChange> between(IndexEntry index, Doc before, Doc after) {
    List<KeyChange> changes = new ArrayList<>();
    IndexKeysChange.between(
        index.keysOf(before).keys(), index.keysOf(after).keys(), index, changes);
    return changes;
  }

  private static String text(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  /** The types of each key, by the key in the index. */
  private static Map<String, String> entries(IndexEntry index, Doc document) {
    Map<String, String> entries = new TreeMap<>();
    for (IndexKeys.Key key : index.keysOf(document).keys()) {
      KeyChange entry = KeyChange.add(index.table(), key.bytes(), key.types(), false);
      entries.put(text(entry.key()), text(entry.value()));
    }
    return entries;
  }

  private static String array(RandomGenerator random) {
    StringBuilder array = new StringBuilder("[");
    for (int left = random.nextInt(6); left > 0; left--) {
      int number = random.nextInt(5);
      array.append(
          switch (random.nextInt(4)) {
            case 0 -> "{b: " + number + ", c: " + random.nextInt(3) + "}";
            case 1 -> number + ".0";
            default -> Integer.toString(number);
          });
      array.append(left > 1 ? "," : "");
    }
    return array.append("]").toString();
  }

  @Test
  void theChangesMakeTheKeysOfOneVersionThoseOfTheOther() {
    Seeds.forEach(
        3000,
        random -> {
          boolean unique = random.nextBoolean();
          IndexEntry index = index(KEYS.get(random.nextInt(KEYS.size())), unique);
          Doc before = Json.parse("{a: " + array(random) + ", b: " + random.nextInt(2) + "}");
          Doc after = Json.parse("{a: " + array(random) + ", b: " + random.nextInt(2) + "}");
          Map<String, String> entries = entries(index, before);
          for (KeyChange change : between(index, before, after)) {
            String key = text(change.key());
            boolean present = entries.containsKey(key);
            if (change.value() == null) {
              assertThat(present).as("removes what is there: %s", key).isTrue();
              entries.remove(key);
            } else {
              assertThat(text(change.value())).isNotEqualTo(entries.get(key));
              assertThat(change.isUnique()).isEqualTo(unique && !present);
              entries.put(key, text(change.value()));
            }
          }
          assertThat(entries).as("%s to %s", before, after).isEqualTo(entries(index, after));
        });
  }

  /** A million keys, all but one of them also in the next range. */
  private static List<IndexKeys.Key> keysFrom(int first) {
    List<IndexKeys.Key> keys = new ArrayList<>();
    for (int i = first; i < first + 1_000_000; i++) {
      keys.add(new IndexKeys.Key(ByteBuffer.allocate(4).putInt(i).array(), new byte[0]));
    }
    return keys;
  }

  /** Searching each key among all others would take more than an hour. */
  @Test
  void aMillionKeysAreComparedSideBySide() {
    List<KeyChange> changes = new ArrayList<>();
    IndexKeysChange.between(keysFrom(0), keysFrom(1), index("{a: 1}", true), changes);
    assertThat(changes).hasSize(2);
    assertThat(changes.getFirst().value()).isNull();
    assertThat(changes.getLast().isUnique()).isTrue();
  }
}
