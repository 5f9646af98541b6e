// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Directories and archives are read whole, or not without a word. */
class DumpFilesTest {
  @TempDir Path directory;

  private static String read(Dump dump) throws IOException {
    Map<String, Integer> sums = new ConcurrentHashMap<>();
    try (dump) {
      dump.read(
          stream ->
              each ->
                  sums.merge(stream.toString(), each.values().getFirst().int32(), Integer::sum));
    }
    return new TreeMap<>(sums).toString();
  }

  private String read(byte[] archive) throws IOException {
    return read(Dump.archive(Files.write(Files.createTempFile(directory, "dump", ""), archive)));
  }

  @Test
  void theChecksumIsThatOfMongodump() {
    assertThat(Crc64.after(0, Json.parse("{_id: 1}"))).isEqualTo(-870776635769202178L);
  }

  @Test
  void anArchiveThatIsCutOffAnywhereIsRefused() throws IOException {
    byte[] plain =
        new Dumps().with("d.a", "{}", "{_id: 1}", "{_id: 2}").with("d.b", "{}").archive();
    for (byte[] whole : List.of(plain, Dumps.zipped(plain))) {
      assertThat(read(whole)).isEqualTo("{d.a=3}");
      for (int length = 0; length < whole.length; length++) {
        byte[] cut = Arrays.copyOf(whole, length);
        assertThatThrownBy(() -> read(cut))
            .isInstanceOf(IOException.class)
            .hasMessageContaining(directory.toString());
      }
    }
  }

  @Test
  void noChangedByteOfAnArchiveChangesItsDocuments() {
    byte[] bytes = new Dumps().with("d.a", "{}", "{_id: 1}").archive();
    for (int at = 0; at < bytes.length; at++) {
      bytes[at] ^= 4;
      assertThatThrownBy(() -> read(bytes)).as("byte %d", at).isInstanceOf(IOException.class);
      bytes[at] ^= 4;
    }
  }

  @Test
  void namesComeFromFilesUnlessTheyAreShortened() throws IOException {
    new Dumps()
        .with("d+.a%2Fb+c", "{collectionName: 'before'}", "{_id: 1}")
        .with("d+.lo%%24hash", "{collectionName: 'long'}", "{_id: 2}")
        .with("d+.oplog", "{}", "{_id: 3}")
        .with("d+.$admin.system.users", "", "{_id: 4}")
        .oplog("{_id: 5}")
        .directory(directory);
    String ofDatabase = "admin.system.users=4, d+.a/b c=1, d+.long=2, d+.oplog=3}";

    assertThat(read(Dump.directory(directory))).isEqualTo("{.oplog=5, " + ofDatabase);
    assertThat(read(Dump.directory(directory.resolve("d+")))).isEqualTo("{" + ofDatabase);
  }

  @Test
  void bucketsAreFoundUnderEitherName() throws IOException {
    Dumps dump =
        new Dumps()
            .with("d.a", "{options: {timeseries: {}}}", "{_id: 1}")
            .with("d.b", "{options: {timeseries: {}}, rawData: true}", "{_id: 2}");

    assertThat(
            List.of(
                read(dump.archive()),
                read(Dump.directory(dump.directory(directory.resolve("dump"))))))
        .containsOnly("{d.system.buckets.a=1, d.system.buckets.b=2}");
  }

  @Test
  void filesThatAreShortDoubledOrMissingAreNamed() throws IOException {
    Path file = new Dumps().with("d.a", "{}", "{_id: 1}").directory(directory).resolve("d/a.bson");
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 1));
    assertThatThrownBy(() -> read(Dump.directory(directory)))
        .hasMessageContaining("a.bson is cut off");
    Path zipped = Files.write(directory.resolve("d/a.bson.gz"), Dumps.zipped(whole));
    assertThatThrownBy(() -> read(Dump.directory(directory))).hasMessageContaining("without .gz");
    Files.delete(file);
    assertThat(read(Dump.directory(directory))).isEqualTo("{d.a=1}");
    Files.delete(zipped);
    assertThatThrownBy(() -> read(Dump.directory(directory))).hasMessageContaining("a.bson");
  }
}
