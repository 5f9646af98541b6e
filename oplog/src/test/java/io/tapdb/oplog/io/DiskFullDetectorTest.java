// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.oplog.DiskFullException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskFullDetectorTest {
  @TempDir private Path directory;

  private boolean isFull(IOException failure, long wanted) {
    return DiskFullDetector.asDiskFull(failure, directory, wanted) instanceof DiskFullException;
  }

  @Test
  void aFullDiskAndAUsedUpQuotaAreKnownByTheirWords() {
    assertThat(isFull(new IOException("No space left on device"), 1)).isTrue();
    assertThat(isFull(new IOException("Disk quota exceeded"), 1)).isTrue();
    assertThat(isFull(new FileSystemException("a", null, "No space left on device"), 1)).isTrue();
    assertThat(isFull(new IOException(DiskFullDetector.localMessage()), 1)).isTrue();
  }

  @Test
  void wordsThatNobodyKnowsMeanAFullDiskWhereThereIsNoRoom() {
    IOException foreign = new IOException("Auf dem Datenträger ist kein Platz");
    assertThat(isFull(foreign, Long.MAX_VALUE)).isTrue();
    assertThat(isFull(foreign, 1)).isFalse();
  }

  @Test
  void aBrokenDiskIsNotAFullOne() {
    assertThat(isFull(new IOException("Input/output error"), Long.MAX_VALUE)).isFalse();
    assertThat(isFull(new IOException((String) null), 1)).isFalse();
  }
}
