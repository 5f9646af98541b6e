// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.engine.searchindex.IndexFiles;
import io.tapdb.engine.searchindex.SearchFiles;
import io.tapdb.engine.searchindex.Searchable;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.IOUtils;

/** The files of one index. Its writer is open only while records change. */
public final class LuceneIndex implements IndexFiles {
  /** An entry of {@link #unrefreshed}. */
  private static final int ID_BYTES = 64;

  /** About what a merge holds for each document, if it builds a graph. */
  private static final long MERGED_DOCUMENT_BYTES = 400;

  /** A writer remembers each field that it has met, so it is closed after so many have gone. */
  private static final int MAX_DEAD_PATHS = 4096;

  private final String name;
  private final Directories directories;
  private final Blocks blocks;
  private final long heapBytes;

  /** Of these records, the last state may not have the newest version. */
  private final Set<Long> unrefreshed = new HashSet<>();

  /** These records are indexed again even if they are unchanged; null until they are looked for. */
  private Set<Long> mendable;

  private int deadPaths;
  private Directory directory;
  private DirectoryReader reader;
  private LuceneState state;
  private Doc committed = Doc.EMPTY;
  private IndexVersion version;
  private volatile boolean outdated;
  private volatile IndexWriter writer;
  private volatile long bufferBytes;

  /**
   * Touches no file yet.
   *
   * @param heapBytes the heap of the node
   */
  public LuceneIndex(
      String name,
      Directories directories,
      SearchDefinition definition,
      IndexSchema schema,
      long heapBytes) {
    this.name = name;
    this.directories = directories;
    this.blocks = new Blocks(definition, schema);
    this.heapBytes = heapBytes;
    this.state = LuceneState.empty(blocks);
  }

  /** See {@link SearchFiles#note}. */
  public static Doc note(Directories directories, String name) throws IOException {
    try (Directory found = directories.open(name)) {
      return Failures.guard(() -> CommitNotes.read(found));
    }
  }

  @Override
  public Searchable empty() {
    return LuceneState.empty(blocks);
  }

  @Override
  public Doc open() throws IOException {
    return Failures.guard(
        () -> {
          Doc note = directories.has(name) ? CommitNotes.read(directory()) : Doc.EMPTY;
          version = IndexVersion.of(blocks.schema());
          if (!note.isEmpty()) {
            show(DirectoryReader.open(directory));
            version = CommitNotes.versionIn(reader.getIndexCommit().getUserData());
          } else {
            recount(new MultiReader());
          }
          outdated = version.isOutdated(blocks);
          committed = note;
          if (state.segments() > 1) {
            // the restart may have ended a merge
            writer().maybeMerge();
          }
          return note;
        });
  }

  private void recount(IndexReader files) throws IOException {
    deadPaths += blocks.schema().recount(files);
    mendable = null;
  }

  @Override
  public boolean isOutdated() {
    return outdated;
  }

  private Directory directory() throws IOException {
    if (directory == null) {
      directory = directories.open(name);
    }
    return directory;
  }

  private void show(DirectoryReader next) throws IOException {
    try {
      recount(next);
      LuceneState shown = LuceneState.of(blocks, next);
      shown.retain();
      state.release();
      state = shown;
      reader = next;
    } finally {
      next.decRef();
    }
  }

  private IndexWriter writer() throws IOException {
    if (writer == null) {
      IndexWriterConfig config =
          blocks
              .config(new WriterUse(false, heapBytes / 8))
              .setMergeScheduler(directories.scheduler())
              .setRAMBufferSizeMB(Math.clamp(heapBytes >> 25, 4, 64));
      writer = new IndexWriter(directory(), config);
    }
    return writer;
  }

  @Override
  public String put(long recordId, Doc record) throws IOException {
    return Failures.guard(() -> replace(recordId, record));
  }

  private String replace(long recordId, Doc record) throws IOException {
    // also for a record that stays as it is: the marks have to be committed
    IndexWriter open = writer();
    boolean isUnknown = unrefreshed.contains(recordId);
    OptionalLong old = isUnknown ? OptionalLong.empty() : state.hashOf(recordId);
    OptionalLong now = record == null ? OptionalLong.empty() : OptionalLong.of(blocks.hash(record));
    if (!isUnknown && old.equals(now) && (mendable == null || !mendable.contains(recordId))) {
      return null;
    }
    unrefreshed.add(recordId);
    String refusal = null;
    if (record == null) {
      open.deleteDocuments(RecordField.term(recordId));
    } else {
      refusal =
          blocks.write(
              open,
              blocks.schema().mapper(/* overlay= */ false),
              recordId,
              record,
              now.getAsLong(),
              isUnknown || old.isPresent());
    }
    bufferBytes = open.ramBytesUsed() + (long) ID_BYTES * unrefreshed.size();
    return refusal;
  }

  @Override
  public List<Long> mendable(int most) throws IOException {
    if (!unrefreshed.isEmpty() || reader == null) {
      refresh().release();
    }
    if (mendable == null) {
      mendable = Failures.guard(() -> blocks.schema().mendable(reader, most));
    }
    return List.copyOf(mendable);
  }

  @Override
  public Searchable refresh() throws IOException {
    return Failures.guard(
        () -> {
          if (writer != null || reader == null) {
            DirectoryReader next =
                reader == null
                    ? DirectoryReader.open(writer())
                    : DirectoryReader.openIfChanged(reader, writer);
            if (next != null) {
              show(next);
            }
            unrefreshed.clear();
            bufferBytes = 0;
          }
          state.retain();
          return state;
        });
  }

  @Override
  public boolean hasMerged() throws IOException {
    return writer != null && reader != null && Failures.guard(this::isReaderBehind);
  }

  private boolean isReaderBehind() throws IOException {
    if (!writer.isOpen()) {
      throw new IOException(writer.getTragicException());
    }
    return !reader.isCurrent();
  }

  @Override
  public void commit(Doc note) throws IOException {
    var unused =
        Failures.guard(
            () -> {
              if (!note.sameBytes(committed) || writer().hasUncommittedChanges()) {
                writer().setLiveCommitData(CommitNotes.of(note, version).entrySet());
                writer.commit();
                committed = note;
              }
              return note;
            });
  }

  @Override
  public void mergeFully() throws IOException {
    var unused =
        Failures.guard(
            () -> {
              writer().forceMerge(1, false);
              return writer;
            });
  }

  private List<SegmentCommitInfo> merging() {
    IndexWriter open = writer;
    if (open == null) {
      return List.of();
    }
    // the set is the writer's own, which guards it by its monitor
    synchronized (open) {
      return open.isOpen() ? List.copyOf(open.getMergingSegments()) : List.of();
    }
  }

  @Override
  public boolean isMerging() {
    return !merging().isEmpty();
  }

  @Override
  public long mergeBytes() {
    long documents = merging().stream().mapToLong(segment -> segment.info.maxDoc()).sum();
    return Math.min(heapBytes / 8, MERGED_DOCUMENT_BYTES * documents);
  }

  @Override
  public boolean isWriting() {
    return writer != null;
  }

  @Override
  public boolean needsRest() {
    return deadPaths > MAX_DEAD_PATHS;
  }

  @Override
  public void rest() {
    deadPaths = 0;
    IndexWriter open = writer;
    writer = null;
    if (open != null) {
      IOUtils.closeWhileHandlingException(open::rollback);
    }
  }

  @Override
  public long bufferBytes() {
    return bufferBytes;
  }

  @Override
  public void close() {
    rest();
    state.release();
    state = LuceneState.empty(blocks);
    reader = null;
    unrefreshed.clear();
    bufferBytes = 0;
    IOUtils.closeWhileHandlingException(directory);
    directory = null;
  }
}
