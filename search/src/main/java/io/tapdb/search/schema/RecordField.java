// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.NumericUtils;

/** The id of its record, which each of Lucene's documents has as a term and as a doc value. */
public final class RecordField {
  /** No name of a schema's own fields may begin with a zero, as no name in BSON has one. */
  public static final String NAME = "\0record";

  private RecordField() {}

  public static void addTo(Document document, long recordId) {
    document.add(new StringField(NAME, bytes(recordId), Field.Store.NO));
    document.add(new NumericDocValuesField(NAME, recordId));
  }

  /** The term that all documents of a record have. */
  public static Term term(long recordId) {
    return new Term(NAME, bytes(recordId));
  }

  /** The bytes of that term, which sort as the ids do. */
  public static BytesRef bytes(long recordId) {
    byte[] bytes = new byte[Long.BYTES];
    NumericUtils.longToSortableBytes(recordId, bytes, 0);
    return new BytesRef(bytes);
  }

  /** Matches the documents of these records, with a constant score. */
  public static Query anyOf(long[] recordIds) {
    return new TermInSetQuery(NAME, Arrays.stream(recordIds).mapToObj(RecordField::bytes).toList());
  }

  /** The record of a document, by its number in the whole reader. */
  public static long of(IndexReader reader, int document) throws IOException {
    List<LeafReaderContext> leaves = reader.leaves();
    LeafReaderContext leaf = leaves.get(ReaderUtil.subIndex(document, leaves));
    NumericDocValues ids = DocValues.getNumeric(leaf.reader(), NAME);
    if (!ids.advanceExact(document - leaf.docBase)) {
      throw new CorruptIndexException("a document has no record id", leaf.reader().toString());
    }
    return ids.longValue();
  }
}
