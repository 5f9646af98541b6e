// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditFileTest {
  @TempDir Path directory;

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(each -> each.getFileName().toString()).sorted().toList();
    }
  }

  @Test
  void appendsLinesThatOnlyItsOwnerReads() throws IOException {
    Path path = directory.resolve("logs/audit.json");
    AuditFile.open(path, Doc.EMPTY, Rotation.RENAME).append(Json.parse("{msg: 'one\\ntwo'}"));
    AuditFile.open(path, Doc.EMPTY, Rotation.RENAME).append(Json.parse("{n: 2}"));
    assertThat(Files.readAllLines(path)).containsExactly("{\"msg\": \"one\\ntwo\"}", "{\"n\": 2}");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void rotatesAlsoAfterAnotherProgramHasMovedTheFile() throws IOException {
    Path path = directory.resolve("audit.json");
    AuditFile audit = AuditFile.open(path, Doc.EMPTY, Rotation.RENAME);
    audit.append(Json.parse("{n: 1}"));
    audit.rotate();
    audit.append(Json.parse("{n: 2}"));
    Files.move(path, directory.resolve("moved"));
    audit.rotate();
    audit.append(Json.parse("{n: 3}"));
    audit.sync();
    List<String> contents = new ArrayList<>();
    for (String name : names()) {
      contents.add(Files.readString(directory.resolve(name)).strip());
    }
    assertThat(contents).containsExactly("{\"n\": 3}", "{\"n\": 1}", "{\"n\": 2}");
  }

  @Test
  void reopeningRenamesNothing() throws IOException {
    Path path = directory.resolve("audit.json");
    AuditFile audit = AuditFile.open(path, Doc.EMPTY, Rotation.REOPEN);
    audit.append(Json.parse("{n: 1}"));
    Files.move(path, directory.resolve("moved"));
    Files.createFile(path);
    audit.rotate();
    audit.append(Json.parse("{n: 2}"));
    audit.rotate();
    assertThat(names()).containsExactly("audit.json", "moved");
    assertThat(path).hasContent("{\"n\": 2}");
  }

  @Test
  void quickRotationsKeepEveryFileAndThePermissions() throws IOException {
    Path path = directory.resolve("audit.json");
    AuditFile audit = AuditFile.open(path, Doc.EMPTY, Rotation.RENAME);
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-r-----"));
    for (int i = 0; i < 10; i++) {
      audit.rotate();
    }
    assertThat(names()).hasSize(11);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-r-----");
  }
}
