// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.searchindex.LeftOut;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Document;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/**
 * The fields that an index leaves out of one record. The note about them is a part of the record's
 * last document in Lucene, so it survives a restart and ends with the record.
 */
public final class Omissions {
  /** The doc values that hold the notes, which are the examples of a {@link LeftOut}. */
  public static final String FIELD = "\0omissions";

  private static final int MAX_FIELDS = 5;

  /** A longer {@code _id}, path or reason is cut. */
  private static final int MAX_CHARS = 300;

  private final Map<String, String> reasons = new LinkedHashMap<>();

  public void add(String path, String reason) {
    if (reasons.size() < MAX_FIELDS) {
      reasons.putIfAbsent(cut(path), cut(reason));
    }
  }

  /** Adds the note to the block of a record, if anything was left out. */
  public void noteIn(List<Document> block, Doc record) {
    if (reasons.isEmpty()) {
      return;
    }
    Value id = record.get("_id");
    String text = id.toString();
    DocWriter note =
        new DocWriter().put("_id", text.length() > MAX_CHARS ? Value.of(cut(text)) : id);
    note.openArray("fields");
    reasons.forEach(
        (path, reason) -> note.addOpen().put("path", path).put("reason", reason).close());
    block
        .getLast()
        .add(new BinaryDocValuesField(FIELD, new BytesRef(note.close().build().toByteArray())));
  }

  private static String cut(String text) {
    return text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "..." : text;
  }

  /** The note of a block; null if nothing was left out. */
  public static Doc noteOf(List<Document> block) {
    BytesRef note = block.getLast().getBinaryValue(FIELD);
    return note == null ? null : read(note);
  }

  /** Gathers the notes of the live documents in some segments. */
  public static LeftOut in(List<LeafReader> segments) throws IOException {
    long documents = 0;
    List<Doc> examples = new ArrayList<>();
    for (LeafReader segment : segments) {
      Bits live = segment.getLiveDocs();
      BinaryDocValues notes = DocValues.getBinary(segment, FIELD);
      while (notes.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
        if ((live == null || live.get(notes.docID())) && ++documents <= LeftOut.MAX_EXAMPLES) {
          examples.add(read(notes.binaryValue()));
        }
      }
    }
    return new LeftOut(documents, examples);
  }

  private static Doc read(BytesRef note) {
    return new Doc(BytesRef.deepCopyOf(note).bytes);
  }
}
