// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import static io.tapdb.backupstore.objects.ObjectStoreContract.bytes;
import static io.tapdb.backupstore.objects.ObjectStoreContract.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.source.FileSum;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.objects.HeapBucket;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Archived, deleted and overwritten objects, as a backup directory sees them. */
class StoreSurveyTest {
  private final Machines machines = new Machines();
  private final HeapBucket bucket = new HeapBucket(machines::millis, Duration.ofDays(1));
  private final List<String> warnings = new ArrayList<>();
  private final StoreSurvey survey = new StoreSurvey(bucket, false, warnings::add);
  private final ObjectDisk disk =
      new ObjectDisk(bucket, machines.lease(), () -> null, false, survey, null);

  private static StoredFile file() {
    FileSum sum = new FileSum();
    sum.add(bytes(10), 0, 10);
    return new StoredFile(StoredFile.BASE, "OPTIONS-1", 10, sum.text());
  }

  private static boolean isReadable(StoreSurvey by) throws IOException {
    List<BackupDisk.Listed> all = new ArrayList<>();
    by.list(StoredFile.DIRECTORY, all::add);
    return all.getFirst().readable();
  }

  @Test
  void aThawedFileServesARestoreButABackupReplacesIt() throws IOException {
    StoreSurvey ofRestore = new StoreSurvey(bucket, true, warnings::add);
    put(bucket, file().path(), bytes(10));
    bucket.archived.put(file().path(), false);
    assertThat(isReadable(ofRestore)).isFalse();
    bucket.archived.put(file().path(), true);
    assertThat(isReadable(ofRestore)).isTrue();
    assertThat(isReadable(survey)).isFalse();

    try (BackupDisk.Draft draft = disk.draft()) {
      draft.write(bytes(10), 0, 10);
      draft.finish(file());
    }
    disk.settle();
    assertThat(isReadable(survey)).isTrue();
  }

  @Test
  void aFileThatWasOverwrittenWithAsManyBytesIsNotShared() throws IOException {
    put(bucket, file().path(), bytes(10));
    bucket.replace(file().path(), new byte[10]);
    survey.findRewritten();
    assertThatThrownBy(() -> disk.verify(file(), false).join()).hasMessageContaining("changed");

    bucket.replace(file().path(), bytes(10));
    disk.verify(file(), false).join();
  }

  @Test
  void aHiddenNewestBackupIsNamedButNotAPrunedOne() throws IOException {
    List<String> backups =
        List.of("2026-12-20T150012Z.json", "2026-12-21T150012Z.json", "2026-12-22T150012Z.json");
    for (String name : backups) {
      machines.advance(1000);
      put(bucket, name, bytes(1));
    }
    bucket.delete(backups.getFirst());
    survey.warnOfTampering();
    assertThat(warnings).isEmpty();

    bucket.delete(backups.getLast());
    // a follower mends the chain, which brings back nothing
    machines.advance(1000);
    put(bucket, "2026-12-22T150112Z.json", bytes(1));
    survey.warnOfTampering();
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(backups.getLast(), "--bucket-at 1970-01-01T00:00:03Z");
    assertThat(disk.hidden("", backups.get(1))).containsExactly(backups.getLast());
  }
}
