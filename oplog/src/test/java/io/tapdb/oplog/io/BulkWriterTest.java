// SPDX-License-Identifier: Apache-2.0
package io.tapdb.oplog.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BulkWriterTest {
  private static final int PIECE = BulkWriter.PIECE_BYTES;

  @TempDir Path directory;
  private final BulkWriter writer = new BulkWriter();

  @Test
  void filesHaveTheirPiecesWhateverTheSizes() throws IOException {
    int[][] files = {{0}, {17}, {PIECE, PIECE / 2, 0}, {6 * PIECE + 300_001}, {5, PIECE, 9}};
    for (int[] pieces : files) {
      byte[] content = new byte[Arrays.stream(pieces).sum()];
      new Random(content.length).nextBytes(content);
      Path file = directory.resolve("of-" + content.length);
      int offset = 0;
      for (int length : pieces) {
        byte[] reused = new byte[3 + length];
        System.arraycopy(content, offset, reused, 3, length);
        writer.write(file, offset, reused, 3, length);
        Arrays.fill(reused, (byte) 0);
        offset += length;
      }
      writer.await();
      assertThat(Arrays.mismatch(Files.readAllBytes(file), content)).as("%s", file).isEqualTo(-1);
    }
  }

  @Test
  void smallFilesMayFollowLargeOnesWithoutAWait() throws IOException {
    byte[] content = new byte[PIECE + 17];
    new Random(1).nextBytes(content);
    int[] lengths = {PIECE + 17, 0, 3, PIECE, 1, 0};
    for (int i = 0; i < lengths.length; i++) {
      writer.write(directory.resolve("file-" + i), 0, content, 0, lengths[i]);
    }
    writer.await();

    for (int i = 0; i < lengths.length; i++) {
      byte[] found = Files.readAllBytes(directory.resolve("file-" + i));
      assertThat(Arrays.mismatch(found, Arrays.copyOf(content, lengths[i]))).isEqualTo(-1);
    }
  }

  @Test
  void aFileThatIsDeletedMidwayDoesNotComeBackWithAHole() throws IOException {
    Path file = directory.resolve("file");
    byte[] piece = new byte[PIECE];
    writer.write(file, 0, piece, 0, PIECE);
    writer.await();
    Files.delete(file);
    writer.write(file, PIECE, piece, 0, PIECE);

    assertThatThrownBy(writer::await).isInstanceOf(NoSuchFileException.class);
    assertThat(file).doesNotExist();
  }

  @Test
  void aPieceThatFailedInTheBackgroundFailsAllLaterCalls() throws IOException {
    byte[] piece = new byte[PIECE];
    writer.write(directory.resolve("missing/file"), 0, piece, 0, PIECE);
    writer.awaitQuietly();

    assertThatThrownBy(() -> writer.write(directory.resolve("other"), 0, piece, 0, PIECE))
        .isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(writer::await).isInstanceOf(NoSuchFileException.class);
  }
}
