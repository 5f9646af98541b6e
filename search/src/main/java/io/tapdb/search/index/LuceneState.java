// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.Hits;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.SearchScope;
import io.tapdb.document.search.vector.VectorField;
import io.tapdb.engine.searchindex.LeftOut;
import io.tapdb.engine.searchindex.RecallCheck;
import io.tapdb.engine.searchindex.Searchable;
import io.tapdb.search.cost.MeteredSearcher;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.vector.IndexRecall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiReader;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.IOUtils;

/**
 * A state of an index: the segments of its files, then small ones on the heap with the records that
 * have changed since. Each record is live in one segment at most.
 *
 * <p>A search costs time for each segment. So a new one takes in the records of the smaller ones
 * before it, and there are only logarithmically many.
 */
final class LuceneState implements Searchable {
  /** Indexing so many bytes again costs less than another segment would. */
  private static final long SMALL_BYTES = 1 << 10;

  /** No query indexes more than this again. */
  private static final long MAX_REPEATED_BYTES = 128 << 10;

  /** So many records are segments of their own before a writer makes one of them all. */
  private static final int MAX_SINGLES = 12;

  private final Blocks blocks;

  /** Null for a state without files. */
  private final DirectoryReader files;

  private final List<Segment> segments;
  private final long heapBytes;

  /** Measured at the beginning, since a state outlives its directory after a failure. */
  private final long diskBytes;

  /** Made for the first search. */
  private volatile IndexReader reader;

  /** Gathered when it is first asked for. */
  private volatile LeftOut leftOut;

  private LuceneState(
      Blocks blocks, DirectoryReader files, long diskBytes, List<Segment> segments) {
    this.diskBytes = diskBytes;
    this.blocks = blocks;
    this.files = files;
    this.segments = segments;
    this.heapBytes = segments.stream().mapToLong(Segment::heapBytes).sum();
  }

  static LuceneState empty(Blocks blocks) {
    return new LuceneState(blocks, null, 0, List.of());
  }

  /** The state of the files; it shares the caller's reference to the reader. */
  static LuceneState of(Blocks blocks, DirectoryReader files) throws IOException {
    List<Segment> segments = new ArrayList<>();
    long diskBytes = 0;
    for (LeafReaderContext leaf : files.leaves()) {
      segments.add(Segment.of(leaf.reader()));
      diskBytes += ((SegmentReader) leaf.reader()).getSegmentInfo().sizeInBytes();
    }
    return new LuceneState(blocks, files, diskBytes, segments);
  }

  @Override
  public Searchable with(SortedMap<Long, Doc> records) throws IOException {
    SortedMap<Long, Doc> added = new TreeMap<>();
    Map<Integer, List<Integer>> hidden = new TreeMap<>();
    for (Map.Entry<Long, Doc> each : records.entrySet()) {
      Doc record = each.getValue();
      Place old = find(each.getKey());
      if (old != null && record != null && old.hash() == blocks.hash(record)) {
        continue;
      }
      if (old != null) {
        hidden.computeIfAbsent(old.segment(), any -> new ArrayList<>()).addAll(old.documents());
      }
      if (record != null) {
        added.put(each.getKey(), record);
      }
    }
    List<Segment> next = new ArrayList<>(segments);
    hidden.forEach((number, documents) -> next.set(number, next.get(number).hiding(documents)));
    next.removeIf(segment -> segment.liveCount() == 0);
    if (!added.isEmpty() && !appendSingly(added, next)) {
      append(added, next);
    }
    retain();
    return added.isEmpty() && hidden.isEmpty()
        ? this
        : new LuceneState(blocks, files, diskBytes, next);
  }

  /** Adds a segment for each record, unless one needs a writer or they would be too many. */
  private boolean appendSingly(SortedMap<Long, Doc> added, List<Segment> to) throws IOException {
    if (to.stream().filter(Segment::isSingle).count() + added.size() > MAX_SINGLES) {
      return false;
    }
    List<Segment> singles = new ArrayList<>();
    for (Map.Entry<Long, Doc> each : added.entrySet()) {
      Segment single = Segment.single(blocks, each.getKey(), each.getValue());
      if (single == null) {
        return false;
      }
      singles.add(single);
    }
    return to.addAll(singles);
  }

  private void append(SortedMap<Long, Doc> added, List<Segment> to) throws IOException {
    long bytes = added.values().stream().mapToLong(Doc::length).sum();
    while (!to.isEmpty() && isTakenIn(to.getLast(), bytes)) {
      Segment last = to.removeLast();
      for (Map.Entry<Long, Doc> each : last.records().entrySet()) {
        if (last.live() == null || !last.documentsOf(each.getKey()).isEmpty()) {
          added.putIfAbsent(each.getKey(), each.getValue());
        }
      }
      bytes += last.recordBytes();
    }
    Segment made = Segment.onHeap(blocks, added);
    if (made != null) {
      to.add(made);
    }
  }

  private static boolean isTakenIn(Segment last, long bytes) {
    if (last.isSingle()) {
      return true;
    }
    return last.records() != null
        && last.recordBytes() <= Math.max(SMALL_BYTES, bytes)
        && last.recordBytes() + bytes <= MAX_REPEATED_BYTES;
  }

  /** Where the live version of a record is. */
  private record Place(int segment, List<Integer> documents, long hash) {}

  private Place find(long recordId) throws IOException {
    for (int number = segments.size() - 1; number >= 0; number--) {
      Segment segment = segments.get(number);
      List<Integer> documents = segment.documentsOf(recordId);
      if (!documents.isEmpty()) {
        return new Place(number, documents, segment.hashOf(documents.getFirst()));
      }
    }
    return null;
  }

  /** The hash of a record's live version; empty if it has none. */
  OptionalLong hashOf(long recordId) throws IOException {
    Place place = find(recordId);
    return place == null ? OptionalLong.empty() : OptionalLong.of(place.hash());
  }

  @Override
  public boolean has(long recordId, Doc record) throws IOException {
    OptionalLong hash = hashOf(recordId);
    if (hash.isPresent()) {
      return hash.getAsLong() == blocks.hash(record);
    }
    // until they are swept, the files of 0.8.0 have nothing of a record beyond the bounds
    return empty(blocks).with(new TreeMap<>(Map.of(recordId, record))).leftOut().documents() > 0;
  }

  @Override
  public LeftOut leftOut() throws IOException {
    if (leftOut == null) {
      leftOut = Failures.guard(() -> Omissions.in(segments.stream().map(Segment::masked).toList()));
    }
    return leftOut;
  }

  @Override
  public void records(LongConsumer each) throws IOException {
    for (Segment segment : segments) {
      NumericDocValues ids = DocValues.getNumeric(segment.reader(), RecordField.NAME);
      while (ids.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if (segment.live() == null || segment.live().get(ids.docID())) {
          each.accept(ids.longValue());
        }
      }
    }
  }

  @Override
  public Hits search(SearchQuery query, SearchScope scope) throws IOException {
    IndexReader all = reader;
    if (all == null) {
      // it is never closed, so it must not count as a holder of the segments
      all =
          new MultiReader(segments.stream().map(Segment::masked).toArray(IndexReader[]::new), true);
      reader = all;
    }
    return blocks
        .schema()
        .search(query, new MeteredSearcher(all, blocks.schema().similarity(), scope), scope);
  }

  @Override
  public void verify(Operation operation) throws IOException {
    for (Segment segment : segments) {
      operation.checkForInterrupt();
      try {
        segment.reader().checkIntegrity();
      } catch (RuntimeException | InternalError unreadable) {
        throw new IOException(unreadable);
      }
    }
  }

  @Override
  public RecallCheck checkRecall(long seed) {
    List<VectorField> fields = blocks.schema().vectors();
    return files == null || fields.isEmpty() ? null : new IndexRecall(fields, files, seed);
  }

  @Override
  public long edition() {
    if (segments() == 0) {
      return 0;
    }
    // versions begin anew with a rebuild, but ids do not repeat
    SegmentReader first = (SegmentReader) files.leaves().getFirst().reader();
    return ((long) Arrays.hashCode(first.getSegmentInfo().info.getId()) << Integer.SIZE)
        + files.getVersion();
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }

  @Override
  public long diskBytes() {
    return diskBytes;
  }

  @Override
  public int segments() {
    return files == null ? 0 : files.leaves().size();
  }

  @Override
  public void retain() {
    if (files != null) {
      files.incRef();
    }
  }

  @Override
  public void release() {
    if (files != null) {
      IOUtils.closeWhileHandlingException(files::decRef);
    }
  }
}
