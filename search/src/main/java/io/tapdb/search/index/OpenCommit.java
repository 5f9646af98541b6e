// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.searchindex.PinnedCommit;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.store.Checkpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.ByteBuffersDataInput;
import org.apache.lucene.store.ByteBuffersIndexInput;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.util.IOUtils;

/**
 * Pins a commit by keeping its files open, so that its writer need not know, and nothing is left
 * after a crash.
 */
public final class OpenCommit implements PinnedCommit {
  /**
   * Most files are smaller, and are copied to the heap, because a process has only so many
   * mappings.
   */
  private static final int MAPPED_BYTES = 1024;

  private final Doc note;
  private final Map<String, IndexInput> inputs = new TreeMap<>();

  private OpenCommit(Directory directory, SegmentInfos commit) throws IOException {
    this.note = CommitNotes.noteIn(commit.getUserData());
    try {
      for (String file : commit.files(true)) {
        inputs.put(file, open(directory, file));
      }
    } catch (IOException | RuntimeException | InternalError failed) {
      close();
      throw failed;
    }
  }

  /** See {@link SearchFiles#pin}. */
  public static PinnedCommit of(Directories directories, String name) throws IOException {
    if (!directories.has(name)) {
      return null;
    }
    try (Directory directory = directories.open(name)) {
      return Failures.guard(() -> DirectoryReader.indexExists(directory) ? last(directory) : null);
    }
  }

  /** Begins again if a newer commit deletes files meanwhile. */
  private static OpenCommit last(Directory directory) throws IOException {
    return new SegmentInfos.FindSegmentsFile<OpenCommit>(directory) {
      @Override
      protected OpenCommit doBody(String segments) throws IOException {
        return new OpenCommit(directory, SegmentInfos.readCommit(directory, segments));
      }
    }.run();
  }

  private static IndexInput open(Directory directory, String file) throws IOException {
    if (directory.fileLength(file) >= MAPPED_BYTES) {
      return directory.openInput(file, IOContext.DEFAULT);
    }
    try (IndexInput small = directory.openInput(file, IOContext.READONCE)) {
      byte[] bytes = new byte[(int) small.length()];
      small.readBytes(bytes, 0, bytes.length);
      return new ByteBuffersIndexInput(
          new ByteBuffersDataInput(List.of(ByteBuffer.wrap(bytes))), file);
    }
  }

  @Override
  public Doc note() {
    return note;
  }

  @Override
  public List<Checkpoint.FileInfo> files() {
    List<Checkpoint.FileInfo> all = new ArrayList<>();
    inputs.forEach((file, input) -> all.add(new Checkpoint.FileInfo(file, input.length())));
    return all;
  }

  @Override
  public void read(String file, long offset, byte[] into, int from, int length) throws IOException {
    var unused =
        Failures.guard(
            () -> {
              IndexInput own = inputs.get(file).clone();
              own.seek(offset);
              own.readBytes(into, from, length);
              return length;
            });
  }

  @Override
  public void close() {
    IOUtils.closeWhileHandlingException(inputs.values());
  }
}
