// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.search.schema.IndexSchema;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.RecordField;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.schema.WriterUse;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.util.StringHelper;

/**
 * Writes records as blocks of Lucene's documents, each with the id of its record and a hash of the
 * fields that the index reads. By the hash, a write of other fields costs no indexing.
 */
record Blocks(SearchDefinition definition, IndexSchema schema) {
  static final String HASH = "\0hash";

  private static final int SEGMENTS_PER_TIER = 4;
  private static final int HASH_SEED = 0x7a9db;

  /** Settings for a writer of this index. */
  IndexWriterConfig config(WriterUse use) {
    IndexWriterConfig config = new IndexWriterConfig(schema.analyzer());
    config.setSimilarity(schema.similarity());
    // each refresh adds a segment that every search has to visit, so they are merged sooner than
    // usual
    config.setMergePolicy(
        new TieredMergePolicy().setSegmentsPerTier(SEGMENTS_PER_TIER).setFloorSegmentMB(1));
    schema.configure(config, use);
    // a refresh must not wait for merges, and a close must not commit
    return config.setMaxFullFlushMergeWaitMillis(0).setCommitOnClose(false);
  }

  long hash(Doc record) {
    DocWriter read = new DocWriter(record.length());
    FieldCursor field = record.fields();
    while (field.next()) {
      if (definition.reads(field.name())) {
        read.copy(field);
      }
    }
    Doc fields = read.build();
    return StringHelper.murmurhash3_x64_128(
        fields.bytes(), fields.offset(), fields.length(), HASH_SEED)[0];
  }

  private static List<Document> identified(List<Document> block, long recordId, long hash) {
    for (Document document : block) {
      RecordField.addTo(document, recordId);
      document.add(new NumericDocValuesField(HASH, hash));
    }
    return block;
  }

  /** A record as a segment of its own; null if that is left to a writer. */
  SingleReader single(long recordId, Doc record) {
    try {
      List<Document> block = identified(schema.documents(record), recordId, hash(record));
      return block.size() == 1 ? SingleReader.of(block.getFirst(), schema) : null;
    } catch (RuntimeException | StackOverflowError refused) {
      return null;
    }
  }

  /**
   * Writes a record. If Lucene refuses it, it is written without its fields, and with a note of
   * that.
   *
   * @param mapper the {@link IndexSchema#mapper} for this writer
   * @param replaces whether the writer may have an earlier version
   * @return what is left out of the record; usually null
   */
  String write(
      IndexWriter writer,
      Function<Doc, List<Document>> mapper,
      long recordId,
      Doc record,
      long hash,
      boolean replaces)
      throws IOException {
    Term earlier = replaces ? RecordField.term(recordId) : null;
    List<Document> block;
    try {
      block = mapper.apply(record);
      writer.updateDocuments(earlier, identified(block, recordId, hash));
    } catch (RuntimeException | StackOverflowError refused) {
      if (!writer.isOpen()) {
        throw new IOException(refused);
      }
      block = mapper.apply(Doc.EMPTY);
      Omissions all = new Omissions();
      all.add("*", String.valueOf(refused.getMessage()));
      all.noteIn(block, record);
      UnknownValues.mark(block.getLast(), UnknownValues.ALL);
      writer.updateDocuments(earlier, identified(block, recordId, hash));
    }
    return Objects.toString(Omissions.noteOf(block), null);
  }
}
