// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.search.terms.KeyRange;
import io.tapdb.search.text.field.Keys;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.field.Scale;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import org.apache.lucene.index.Term;
import org.apache.lucene.queries.function.FunctionScoreQuery;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.IndexOrDocValuesQuery;
import org.apache.lucene.search.IndexSortSortedNumericDocValuesRangeQuery;
import org.apache.lucene.search.PointInSetQuery;
import org.apache.lucene.search.PointRangeQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.search.join.ToChildBlockJoinQuery;
import org.apache.lucene.search.join.ToParentBlockJoinQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.BytesRefIterator;
import org.apache.lucene.util.NumericUtils;

/**
 * Prints a query in Lucene's notation. Lucene itself would print numbers, dates and tokens as the
 * codes that the index has for them, and at any length.
 */
final class QueryText {
  private static final int MAX_CHARS = 32 << 10;

  private final TextDefinition definition;
  private final StringBuilder text = new StringBuilder();

  private QueryText(TextDefinition definition) {
    this.definition = definition;
  }

  static String of(Query query, TextDefinition definition) throws IOException {
    QueryText printer = new QueryText(definition);
    printer.print(query);
    return field(
        printer.isFull() ? printer.text.substring(0, MAX_CHARS) + "..." : printer.text.toString());
  }

  /** The name of a {@link LuceneField}, with slashes between its parts. */
  static String field(String name) {
    return name.replace('\0', '/');
  }

  private boolean isFull() {
    return text.length() > MAX_CHARS;
  }

  private void print(Query query) throws IOException {
    switch (query) {
      case BooleanQuery group -> clauses(group);
      case BoostQuery boost -> enclose("(", boost.getQuery(), ")^" + boost.getBoost());
      case ConstantScoreQuery constant -> enclose("ConstantScore(", constant.getQuery(), ")");
      case FunctionScoreQuery scored ->
          enclose("FunctionScore(", scored.getWrappedQuery(), ", " + scored.getSource() + ")");
      case ToParentBlockJoinQuery join -> enclose("ToParent(", join.getChildQuery(), ")");
      case ToChildBlockJoinQuery join -> enclose("ToChild(", join.getParentQuery(), ")");
      case IndexOrDocValuesQuery either -> print(either.getIndexQuery());
      case IndexSortSortedNumericDocValuesRangeQuery sorted -> print(sorted.getFallbackQuery());
      case TermQuery one ->
          text.append(one.getTerm().field())
              .append(':')
              .append(value(one.getTerm().field(), one.getTerm().bytes()));
      case TermInSetQuery set -> values(set.getField(), set.getBytesRefIterator());
      case PointInSetQuery set -> {
        Iterator<byte[]> points = set.getPackedPoints().iterator();
        values(set.getField(), () -> points.hasNext() ? new BytesRef(points.next()) : null);
      }
      case PointRangeQuery range -> range(range);
      case KeyRange range -> text.append(range.describe(key -> bound(range.getField(), key)));
      default -> text.append(query);
    }
  }

  private void enclose(String before, Query query, String after) throws IOException {
    text.append(before);
    print(query);
    text.append(isFull() ? "" : after);
  }

  private void clauses(BooleanQuery group) throws IOException {
    int least = group.getMinimumNumberShouldMatch();
    text.append(least > 0 ? "(" : "").append(group.clauses().isEmpty() ? "MatchNoDocs" : "");
    for (int i = 0; i < group.clauses().size() && !isFull(); i++) {
      BooleanClause clause = group.clauses().get(i);
      boolean isGroup = clause.query() instanceof BooleanQuery;
      text.append(i == 0 ? "" : " ").append(clause.occur());
      enclose(isGroup ? "(" : "", clause.query(), isGroup ? ")" : "");
    }
    text.append(least > 0 ? ")~" + least : "");
  }

  private void values(String field, BytesRefIterator values) throws IOException {
    text.append(field).append(":(");
    String separator = "";
    for (BytesRef each = values.next(); each != null && !isFull(); each = values.next()) {
      text.append(separator).append(value(field, each));
      separator = " ";
    }
    text.append(')');
  }

  private void range(PointRangeQuery range) {
    if (range.getNumDims() > 1) {
      // a box on earth
      text.append(range);
      return;
    }
    String from = value(range.getField(), new BytesRef(range.getLowerPoint()));
    String to = value(range.getField(), new BytesRef(range.getUpperPoint()));
    text.append(range.getField())
        .append(':')
        .append(from.equals(to) ? from : "[" + from + " TO " + to + "]");
  }

  /**
   * An open end of a range of keys is the one byte of {@link Keys#beforeKind} or its counterpart.
   */
  private String bound(String field, BytesRef key) {
    boolean ofKeys = LuceneField.parse(field).kind() == LuceneField.Kind.KEY;
    return key == null || key.length <= (ofKeys ? 1 : 0) ? "*" : value(field, key);
  }

  private String value(String name, BytesRef bytes) {
    LuceneField field = LuceneField.parse(name);
    return switch (field == null ? LuceneField.Kind.STRING : field.kind()) {
      case KEY -> Keys.string(bytes).toString();
      case NUMBER, DATE ->
          number(field, NumericUtils.sortableBytesToLong(bytes.bytes, bytes.offset));
      default -> Term.toString(bytes);
    };
  }

  private String number(LuceneField field, long code) {
    if (field.kind() == LuceneField.Kind.DATE) {
      return code == Long.MIN_VALUE || code == Long.MAX_VALUE
          ? "*"
          : Instant.ofEpochMilli(code).toString();
    }
    Indexed.Numeric type =
        definition.levels().get(field.level()).typeAt(field.path(), Indexed.Numeric.class);
    return type.whole() ? Long.toString(code) : Double.toString(Scale.DOUBLES.decode(code));
  }
}
