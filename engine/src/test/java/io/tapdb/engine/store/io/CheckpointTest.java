// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.EntriesFile;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.StableSnapshot;
import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreImport;
import io.tapdb.engine.store.Tables;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store can be copied from one of any kind, completely or not at all. */
class CheckpointTest {
  private static final int RECORDS = Tables.id(20, Tables.RECORDS);
  private static final int INDEX = Tables.id(21, Tables.RANGE);
  private static final int GONE = Tables.id(22, Tables.RECORDS);

  @TempDir Path directory;

  /** Opens a store, for the first time or again. */
  private interface Kind {
    StableStore open() throws IOException;
  }

  private Map<String, Kind> kinds(String name) {
    Path at = directory.resolve(name);
    HeapStableStore heap = new HeapStableStore();
    Map<String, Kind> kinds = new LinkedHashMap<>();
    kinds.put("heap", () -> heap);
    kinds.put("rocks", () -> RocksStableStore.open(at.resolve("rocks"), 8 << 20));
    kinds.put("copying", () -> RocksStableStore.openWithoutLinks(at.resolve("copying"), 8 << 20));
    kinds.put(
        "chronicle",
        () ->
            ChronicleStableStore.open(
                new ChronicleStableStore.Limits(32 << 20, 8 << 20), at.resolve("chronicle")));
    return kinds;
  }

  private static OpTime at(long seconds) {
    return OpTime.of(seconds, 1, 3);
  }

  private static void fill(StableStore store, RandomGenerator random, int from, int to)
      throws IOException {
    for (int flush = from; flush < to; flush++) {
      Map<String, byte[]> rows = new TreeMap<>();
      for (int i = 0; i < 30; i++) {
        byte[] value = new byte[random.nextInt(3000)];
        random.nextBytes(value);
        rows.put(
            random.nextInt(3) + HexFormat.of().toHexDigits(random.nextLong(500)),
            random.nextInt(4) == 0 ? null : value);
      }
      FlushRows sorted = new FlushRows();
      rows.forEach(
          (key, value) ->
              sorted.put(
                  key.charAt(0) == '0' ? RECORDS : key.charAt(0) == '1' ? INDEX : GONE,
                  HexFormat.of().parseHex(key.substring(1)),
                  value));
      store.flush(sorted, at(flush));
    }
  }

  private static List<String> content(StableStore store) {
    List<String> rows = new ArrayList<>();
    try (StableSnapshot snapshot = store.snapshot()) {
      rows.add(snapshot.flushed().toString());
      assertThat(snapshot.flushed()).isEqualTo(store.flushed());
      for (int table : snapshot.tables()) {
        try (EntryCursor cursor = snapshot.scan(table, KeyRange.ALL, false)) {
          while (cursor.next()) {
            rows.add(
                table
                    + HexFormat.of().formatHex(cursor.key())
                    + "="
                    + java.util.Arrays.hashCode(cursor.value()));
          }
        }
      }
    }
    return rows;
  }

  /** Copies in several attempts, each continuing where the previous one ended. */
  private static void copy(Checkpoint from, StableStoreImport to, RandomGenerator random)
      throws IOException {
    byte[] piece = new byte[50_000];
    for (Checkpoint.FileInfo file : from.files()) {
      boolean isBehind = file.length() % 2 == 0;
      to.write(file.name(), 0, piece, 0, 0);
      while (to.files().getOrDefault(file.name(), 0L) < file.length()) {
        long offset = to.files().getOrDefault(file.name(), 0L);
        int read = from.read(file.name(), offset, piece, 7, random.nextInt(1, piece.length - 7));
        assertThat(read).isPositive();
        if (isBehind) {
          to.writeBehind(file.name(), offset, piece, 7, read);
        } else {
          to.write(file.name(), offset, piece, 7, read);
        }
      }
      assertThat(from.read(file.name(), file.length(), piece, 0, 10)).isZero();
    }
  }

  @Test
  @Tag("full")
  void aCopyIsTheStateOfTheCheckpointWhateverTheKinds() throws IOException {
    RandomGenerator random = Seeds.random(5);
    for (String from : kinds("any").keySet()) {
      for (String to : kinds("any").keySet()) {
        Kind kind = kinds(from + to + "2").get(to);
        List<String> expected;
        List<String> copied;
        try (StableStore donor = kinds(from + to + "1").get(from).open()) {
          fill(donor, random, 1, 12);
          donor.dropTables(List.of(GONE));
          expected = content(donor);
          StableStore old = kind.open();
          fill(old, random, 30, 33);
          try (StableStoreImport copy = old.beginImport();
              Checkpoint checkpoint = donor.checkpoint(1, copy.formats())) {
            fill(donor, random, 12, 15);
            assertThat(checkpoint.at()).isEqualTo(at(11));
            copy(checkpoint, copy, random);
            old.close();
            copy.finish(checkpoint.format(), checkpoint.at());
          }
          assertThat(content(donor)).isNotEqualTo(expected);
        }
        try (StableStore opened = kind.open()) {
          copied = content(opened);
          fill(opened, random, 12, 13);
          assertThat(opened.flushed()).isEqualTo(at(12));
        }
        assertThat(copied).as("from %s to %s", from, to).isEqualTo(expected);
      }
    }
  }

  @Test
  void aCopyThatIsGivenUpOrWrongChangesNothing() throws IOException {
    RandomGenerator random = Seeds.random(6);
    HeapStableStore donor = new HeapStableStore();
    fill(donor, random, 1, 4);
    for (String name : List.of("heap", "rocks")) {
      Kind kind = kinds(name).get(name);
      StableStore before = kind.open();
      fill(before, random, 30, 33);
      List<String> expected = content(before);
      StableStoreImport given = before.beginImport();
      try (Checkpoint checkpoint = donor.checkpoint(1, given.formats())) {
        copy(checkpoint, given, random);
        given.close();
        StableStoreImport wrong = before.beginImport();
        assertThat(wrong.files()).isEmpty();
        copy(checkpoint, wrong, random);
        before.close();
        assertThatThrownBy(() -> wrong.finish(checkpoint.format(), at(9)))
            .isInstanceOf(IOException.class)
            .hasMessageContaining("not at");
        wrong.close();
      }
      try (StableStore after = kind.open()) {
        assertThat(content(after)).isEqualTo(expected);
      }
    }
  }

  @Test
  void damageIsNoticed() throws IOException {
    RandomGenerator random = Seeds.random(7);
    HeapStableStore donor = new HeapStableStore();
    fill(donor, random, 1, 4);
    for (String name : kinds("damaged").keySet()) {
      Kind kind = kinds("damaged").get(name);
      StableStore before = kind.open();
      try (StableStoreImport copy = before.beginImport();
          Checkpoint checkpoint = donor.checkpoint(1, copy.formats())) {
        copy(checkpoint, copy, random);
        copy.write(EntriesFile.NAME, 5000, new byte[] {1, 2, 3}, 0, 3);
        before.close();
        assertThatThrownBy(() -> copy.finish(checkpoint.format(), checkpoint.at()))
            .as(name)
            .isInstanceOf(IOException.class);
      }
      try (StableStore after = kind.open()) {
        assertThat(after.flushed()).isEqualTo(OpTime.NULL);
        assertThat(content(after)).hasSize(1);
      }
    }
  }

  @Test
  void aFormatThatNobodyKnowsIsRefused() throws IOException {
    for (Kind kind : kinds("format").values()) {
      try (StableStore store = kind.open()) {
        assertThatThrownBy(() -> store.checkpoint(1, List.of("tar")))
            .hasMessageContaining("the recipient supports only [tar]");
        try (StableStoreImport copy = store.beginImport()) {
          assertThatThrownBy(() -> copy.finish("tar", at(1))).hasMessageContaining("'tar'");
        }
      }
    }
  }

  @Test
  void aCheckpointOfRocksIsMadeOfLinksAndGoesWithItsDirectory() throws IOException {
    try (StableStore store = RocksStableStore.open(directory.resolve("base"), 8 << 20)) {
      fill(store, Seeds.random(1), 1, 9);
      Path beside = directory.resolve("base.checkpoint");
      try (Checkpoint first = store.checkpoint(1, List.of(RocksStableStore.FORMAT));
          Checkpoint second =
              store.checkpoint(2, List.of(RocksStableStore.FORMAT, EntriesFile.FORMAT))) {
        assertThat(first.format()).isEqualTo("rocksdb-1");
        assertThat(second.at()).isEqualTo(at(8));
        // compaction may have replaced some of them meanwhile, but not all
        int links = 0;
        for (Path file : StoreDirectories.list(StoreDirectories.list(beside).getFirst())) {
          if (file.toString().endsWith(".sst")) {
            links = Math.max(links, (int) Files.getAttribute(file, "unix:nlink"));
          }
        }
        assertThat(links).isGreaterThanOrEqualTo(2);
        assertThatThrownBy(() -> first.read("../x/CURRENT", 0, new byte[9], 0, 9))
            .hasMessageContaining("is not the name of a file");
      }
      assertThat(StoreDirectories.list(beside)).isEmpty();
      assertThat(store.checkpoint(3, List.of(RocksStableStore.FORMAT)).files()).isNotEmpty();
    }
    Path begun = Files.createDirectories(directory.resolve("base.checkpoint").resolve("9_new"));
    try (StableStore again = RocksStableStore.open(directory.resolve("base"), 8 << 20)) {
      // a complete checkpoint is still valid, an incomplete one has been deleted
      Checkpoint left = again.leftoverCheckpoints().getFirst();
      assertThat(begun).doesNotExist();
      assertThat(left.id()).isEqualTo(3);
      assertThat(left.at()).isEqualTo(at(8));
      assertThat(left.format()).isEqualTo(RocksStableStore.FORMAT);
      assertThat(left.files()).isNotEmpty();
      left.close();
      assertThat(again.leftoverCheckpoints()).isEmpty();
    }
  }

  @Test
  void whatAnEarlierProcessCopiedIsFoundAgain() throws IOException {
    byte[] read = new byte[4];
    for (String name : kinds("left").keySet()) {
      Kind kind = kinds("left").get(name);
      StableStore before = kind.open();
      before.beginImport().write(EntriesFile.NAME, 0, new byte[] {1, 2, 3, 4}, 0, 4);
      before.close();
      try (StableStore after = kind.open();
          StableStoreImport left = after.beginImport()) {
        assertThat(left.files()).as(name).containsExactly(Map.entry(EntriesFile.NAME, 4L));
        assertThat(left.read(EntriesFile.NAME, 1, read, 0, 4)).isEqualTo(3);
        assertThat(read).startsWith(2, 3, 4);
        left.keep(EntriesFile.NAME, 2);
        assertThat(left.files()).containsExactly(Map.entry(EntriesFile.NAME, 2L));
        left.keep(EntriesFile.NAME, 0);
        assertThat(left.files()).isEmpty();
      }
    }
  }

  /** Leaves the directories as if the process had ended after that many steps of the last phase. */
  private void crashAfter(int steps, List<String> old, List<String> copied) throws IOException {
    Path base = directory.resolve("crash" + steps);
    try (StableStore store = RocksStableStore.open(base, 8 << 20)) {
      fill(store, Seeds.random(1), 1, 4);
      old.addAll(content(store));
    }
    Path imported = base.resolveSibling(base.getFileName() + ".import");
    try (StableStore store = RocksStableStore.open(imported, 8 << 20)) {
      fill(store, Seeds.random(2), 7, 9);
      copied.addAll(content(store));
    }
    if (steps >= 1) {
      Files.createFile(imported.resolve(StoreDirectories.COMPLETE));
    }
    if (steps >= 2) {
      Files.move(base, base.resolveSibling(base.getFileName() + ".old"));
    }
    if (steps >= 3) {
      Files.move(imported, base);
    }
    if (steps >= 4) {
      Files.delete(base.resolve(StoreDirectories.COMPLETE));
    }
  }

  @Test
  void aCrashLeavesTheOldStateOrTheNewOne() throws IOException {
    for (int steps = 0; steps <= 4; steps++) {
      List<String> old = new ArrayList<>();
      List<String> copied = new ArrayList<>();
      crashAfter(steps, old, copied);
      Path base = directory.resolve("crash" + steps);
      for (int start = 0; start < 2; start++) {
        try (StableStore store = RocksStableStore.open(base, 8 << 20)) {
          assertThat(content(store)).as("%s", steps).isEqualTo(steps == 0 ? old : copied);
        }
        assertThat(base.resolve(StoreDirectories.COMPLETE)).doesNotExist();
        assertThat(base.resolveSibling(base.getFileName() + ".old")).doesNotExist();
        Path imported = base.resolveSibling(base.getFileName() + ".import");
        // an incomplete copy may be continued
        assertThat(Files.exists(imported)).isEqualTo(steps == 0);
      }
    }
  }

  @Test
  @SuppressWarnings("try") // the directories exist while copy and checkpoint are open
  void theDirectoriesOfAStoreAndItsCopiesArePrivate() throws IOException {
    try (StableStore store = kinds("private").get("rocks").open()) {
      fill(store, Seeds.random(8), 1, 2);
      try (StableStoreImport copy = store.beginImport();
          Checkpoint checkpoint = store.checkpoint(1, copy.formats())) {
        for (String name : List.of("rocks", "rocks.import", "rocks.checkpoint")) {
          assertThat(Files.getPosixFilePermissions(directory.resolve("private").resolve(name)))
              .as(name)
              .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
      }
    }
  }
}
