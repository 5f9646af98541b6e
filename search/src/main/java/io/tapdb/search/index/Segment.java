// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.admission.io.Preemption;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NoMergePolicy;
import org.apache.lucene.index.NoMergeScheduler;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.index.Terms;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.NoLockFactory;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.NumericUtils;

/**
 * One segment of a state, with the documents that the state hides. Immutable.
 *
 * @param reader the segment as it was written
 * @param live null if all its documents are
 * @param records the records of a segment on the heap; null for one in the files
 * @param recordBytes their size
 * @param heapBytes what the segment takes of the heap, with these records and its mask
 */
record Segment(
    LeafReader reader,
    Bits live,
    int liveCount,
    long firstRecord,
    long lastRecord,
    SortedMap<Long, Doc> records,
    long recordBytes,
    long heapBytes) {
  /** The readers of a segment on the heap, besides its files. */
  private static final int READER_BYTES = 8 << 10;

  private static final long FIELD_BYTES = 512;

  /** For a larger record, analysing it again later costs more than a writer does. */
  private static final int MAX_SINGLE_BYTES = 16 << 10;

  /** A segment in the files. */
  static Segment of(LeafReader reader) throws IOException {
    return of(reader, null, 0, 0);
  }

  private static Segment of(
      LeafReader reader, SortedMap<Long, Doc> records, long recordBytes, long heapBytes)
      throws IOException {
    Terms ids = reader.terms(RecordField.NAME);
    return new Segment(
        reader,
        reader.getLiveDocs(),
        reader.numDocs(),
        ids == null ? 0 : recordId(ids.getMin()),
        ids == null ? 0 : recordId(ids.getMax()),
        records,
        recordBytes,
        heapBytes);
  }

  private static long recordId(BytesRef term) {
    return NumericUtils.sortableBytesToLong(term.bytes, term.offset);
  }

  /** Indexes records on the heap; null if none of them has a document. */
  static Segment onHeap(Blocks blocks, SortedMap<Long, Doc> records) throws IOException {
    IndexWriterConfig config =
        blocks
            .config(new WriterUse(true, 0))
            .setMergePolicy(NoMergePolicy.INSTANCE)
            .setMergeScheduler(NoMergeScheduler.INSTANCE)
            .setUseCompoundFile(false)
            .setMaxBufferedDocs(Integer.MAX_VALUE)
            .setRAMBufferSizeMB(IndexWriterConfig.DISABLE_AUTO_FLUSH);
    // nothing on the heap has to be closed; the collector frees it
    IndexWriter writer = new IndexWriter(new ByteBuffersDirectory(NoLockFactory.INSTANCE), config);
    Function<Doc, List<Document>> mapper = blocks.schema().mapper(/* overlay= */ true);
    long bytes = 0;
    for (Map.Entry<Long, Doc> each : records.entrySet()) {
      Doc record = each.getValue();
      // a refusal while it is analysed would be taken for a flaw of the record
      LargeBuffers.admit(record.length());
      Preemption.disable();
      try {
        var unused =
            blocks.write(writer, mapper, each.getKey(), record, blocks.hash(record), false);
      } finally {
        Preemption.enable();
      }
      bytes += record.length();
    }
    List<LeafReaderContext> leaves = DirectoryReader.open(writer).leaves();
    if (leaves.isEmpty()) {
      return null;
    }
    SegmentReader only = (SegmentReader) leaves.getFirst().reader();
    long readers = READER_BYTES + FIELD_BYTES * only.getFieldInfos().size();
    return of(only, records, bytes, readers + bytes + only.getSegmentInfo().sizeInBytes());
  }

  /** Indexes one small record without a writer; null if it needs one. */
  static Segment single(Blocks blocks, long recordId, Doc record) throws IOException {
    int bytes = record.length();
    SingleReader reader = bytes <= MAX_SINGLE_BYTES ? blocks.single(recordId, record) : null;
    if (reader == null) {
      return null;
    }
    SortedMap<Long, Doc> records = new TreeMap<>(Map.of(recordId, record));
    return new Segment(
        reader, null, 1, recordId, recordId, records, bytes, bytes + reader.heapBytes());
  }

  boolean isSingle() {
    return reader instanceof SingleReader;
  }

  /** The live documents of a record; mostly none. */
  List<Integer> documentsOf(long recordId) throws IOException {
    PostingsEnum postings =
        recordId < firstRecord || recordId > lastRecord
            ? null
            : reader.postings(RecordField.term(recordId), PostingsEnum.NONE);
    List<Integer> found = new ArrayList<>();
    while (postings != null && postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
      if (live == null || live.get(postings.docID())) {
        found.add(postings.docID());
      }
    }
    return found;
  }

  long hashOf(int document) throws IOException {
    NumericDocValues hashes = DocValues.getNumeric(reader, Blocks.HASH);
    return hashes.advanceExact(document) ? hashes.longValue() : 0;
  }

  /** The same without these live documents. */
  Segment hiding(List<Integer> documents) {
    FixedBitSet left = live == null ? new FixedBitSet(reader.maxDoc()) : FixedBitSet.copyOf(live);
    if (live == null) {
      left.set(0, left.length());
    }
    documents.forEach(left::clear);
    long mask = liveCount == reader.numDocs() ? left.ramBytesUsed() : 0;
    return new Segment(
        reader,
        left.asReadOnlyBits(),
        liveCount - documents.size(),
        firstRecord,
        lastRecord,
        records,
        recordBytes,
        heapBytes + mask);
  }

  /** The segment as a search reads it. */
  LeafReader masked() {
    return liveCount == reader.numDocs() ? reader : new MaskedReader(reader, live, liveCount);
  }
}
