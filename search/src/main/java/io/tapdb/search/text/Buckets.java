// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Facet;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.query.Fields;
import java.io.IOException;
import java.util.List;
import org.apache.lucene.index.LeafReader;

/** Counts the documents of one facet, segment by segment. A document counts once in a bucket. */
interface Buckets {
  static Buckets of(Facet facet, Search search) {
    Fields fields = search.fields();
    if (facet instanceof Facet.Ranges ranges) {
      ValueKind kind = ValueKind.of(ranges.boundaries().getFirst());
      Fields.Column column = fields.column(facet.path(), kind);
      if (column == null) {
        throw Fields.notIndexedAs(facet.path(), kind == ValueKind.DATE ? "date" : "number");
      }
      return new RangeBuckets(ranges, column);
    }
    if (fields.type(facet.path(), Indexed.Token.class) == null) {
      throw Fields.notIndexedAs(facet.path(), "token");
    }
    return new StringBuckets(
        fields.name(LuceneField.Kind.SORT, facet.path()),
        ((Facet.Strings) facet).buckets(),
        search.cost());
  }

  static Doc bucket(Value id, long count) {
    return new DocWriter().put("_id", id).put("count", count).build();
  }

  void begin(LeafReader segment) throws IOException;

  /** Counts a document, and returns how many values it has. */
  int add(int document) throws IOException;

  /** Ends a segment. */
  default void end() throws IOException {}

  List<Doc> result();

  /** Gives its memory back. */
  default void close() {}
}
