// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.RollbackFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryRollbackFilesTest extends RollbackFilesContract {
  @TempDir Path directory;

  @Override
  RollbackFiles files() {
    return new DirectoryRollbackFiles(directory);
  }

  @Override
  List<List<String>> written(Namespace namespace) throws IOException {
    List<List<String>> all = new ArrayList<>();
    for (Path file :
        list(directory.resolve(DirectoryRollbackFiles.safeName(namespace.toString())))) {
      all.add(documents(Files.readAllBytes(file)));
    }
    return all;
  }

  private static List<Path> list(Path home) throws IOException {
    try (Stream<Path> found = Files.list(home)) {
      return found.sorted().toList();
    }
  }

  /** Plain concatenated BSON, as other tools read it. */
  private static List<String> documents(byte[] bytes) {
    List<String> found = new ArrayList<>();
    for (int at = 0; at < bytes.length; ) {
      Doc next = new Doc(bytes, at, length(bytes, at));
      found.add(next.toString());
      at += next.length();
    }
    return found;
  }

  private static int length(byte[] bytes, int at) {
    return (bytes[at] & 0xff)
        | (bytes[at + 1] & 0xff) << 8
        | (bytes[at + 2] & 0xff) << 16
        | (bytes[at + 3] & 0xff) << 24;
  }

  @Test
  void lostChangesAreCountedUntilTheyArePutBack() throws IOException {
    RollbackFiles files = new DirectoryRollbackFiles(directory.resolve("rollback"));
    assertThat(files.lostDocuments()).isEmpty();
    Namespace orders = Namespace.parse("shop.訂單 1+1");
    Doc document = new DocWriter().put("_id", 1).build();
    try (RollbackFiles.Writing onlyDeletes = files.create(orders, 0)) {
      onlyDeletes.keepChanges(new UUID(1, 2));
      onlyDeletes.change(document, null);
      onlyDeletes.change(document, null);
    }
    String home = DirectoryRollbackFiles.safeName(orders.toString());
    assertThat(directory.resolve("rollback").resolve(home)).isEmptyDirectory();
    try (RollbackFiles.Writing onlyDocuments = files.create(orders, 0)) {
      onlyDocuments.add(document);
    }
    assertThat(files.lostDocuments()).isEqualTo(Map.of(orders.toString(), 3L));
    Path changes = directory.resolve("rollback.changes").resolve(home);
    Files.writeString(changes.resolve("1970-01-01T00-00-00.0.left"), "0\n");
    Files.write(changes.resolve("1970-01-01T00-00-09.0.bson"), new byte[7]);
    assertThat(files.lostDocuments()).isEqualTo(Map.of(orders.toString(), 1L));
  }

  @Test
  void aFileIsNamedAfterItsCollectionAndMoment() throws IOException {
    files().create(Namespace.parse("shop.users"), 1_795_192_200_000L).close();
    assertThat(list(directory.resolve("shop.users")))
        .singleElement()
        .satisfies(
            file ->
                assertThat(file.getFileName().toString())
                    .isEqualTo("removed.2026-11-20T16-30-00.0.bson"));
    assertThat(files().directory()).isEqualTo(directory.toString());
  }

  @Test
  void namesStayWithinWhatAFileSystemTakes() {
    assertThat(DirectoryRollbackFiles.safeName("a.b/c")).isEqualTo("a.b%2Fc");
    assertThat(DirectoryRollbackFiles.safeName("a." + "é".repeat(120)).length()).isLessThan(255);
  }
}
