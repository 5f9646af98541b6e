// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.search.text.Formula;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.cost.SearchCost;
import java.io.IOException;
import java.util.List;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.search.DoubleValues;
import org.apache.lucene.search.DoubleValuesSource;
import org.apache.lucene.search.IndexSearcher;

/** Computes scores from the numbers in documents. */
final class Scores extends DoubleValuesSource {
  /** A formula and its readers in a segment are about so much larger than its description. */
  private static final int BYTES_OF_CHAR = 12;

  /** Computes the value for the documents of one segment, which come in their order. */
  private interface PerDocument {
    double of(int document) throws IOException;
  }

  /** Prepares that for a segment. */
  private interface PerSegment {
    PerDocument in(LeafReader segment, DoubleValues relevance) throws IOException;
  }

  private final PerSegment computation;
  private final String description;
  private final SearchCost cost;

  private Scores(PerSegment computation, String description, SearchCost cost) {
    this.cost = cost;
    this.computation = computation;
    this.description = description;
  }

  /** Scores {@code pivot / (pivot + distance)} for the nearest value of a field. */
  static Scores closeness(Fields.Column column, double origin, double pivot, SearchCost cost) {
    return new Scores(
        (segment, relevance) -> {
          SortedNumericDocValues values = DocValues.getSortedNumeric(segment, column.name());
          return document -> {
            double best = 0;
            for (int i = values.advanceExact(document) ? values.docValueCount() : 0; i > 0; i--) {
              double distance = Math.abs(column.scale().decode(values.nextValue()) - origin);
              best = Double.isNaN(distance) ? best : Math.max(best, 1 / (1 + distance / pivot));
            }
            return best;
          };
        },
        "pivot / (pivot + distance) with the origin " + origin + " and the pivot " + pivot,
        cost);
  }

  static Scores of(Formula formula, Fields fields) {
    String description = formula.toString();
    fields.cost().keep((long) BYTES_OF_CHAR * description.length());
    return new Scores(compile(formula, fields), description, fields.cost());
  }

  private static PerSegment compile(Formula formula, Fields fields) {
    return switch (formula) {
      case Formula.Relevance given -> (segment, relevance) -> document -> relevance.doubleValue();
      case Formula.Constant constant -> (segment, relevance) -> document -> constant.value();
      case Formula.FieldValue value -> fieldValue(value, fields);
      case Formula.Sum sum -> fold(sum.terms(), fields, Double::sum);
      case Formula.Product product -> fold(product.factors(), fields, (a, b) -> a * b);
      case Formula.Logarithm log ->
          map(compile(log.argument(), fields), x -> logarithm(x + log.shift()));
      case Formula.Gauss gauss -> map(compile(gauss.value(), fields), x -> gauss(gauss, x));
    };
  }

  /** As in MongoDB, a logarithm that does not exist counts as 0. */
  private static double logarithm(double x) {
    return x > 0 ? Math.log10(x) : 0;
  }

  private static double gauss(Formula.Gauss gauss, double x) {
    double scales = Math.max(0, Math.abs(x - gauss.origin()) - gauss.offset()) / gauss.scale();
    return Math.pow(gauss.decay(), scales * scales);
  }

  /** Of several numbers, the lowest counts. */
  private static PerSegment fieldValue(Formula.FieldValue value, Fields fields) {
    Fields.Column column = fields.column(value.path(), ValueKind.NUMBER);
    if (column == null) {
      throw Fields.notIndexedAs(value.path(), "number");
    }
    return (segment, relevance) -> {
      SortedNumericDocValues values = DocValues.getSortedNumeric(segment, column.name());
      return document ->
          values.advanceExact(document)
              ? column.scale().decode(values.nextValue())
              : value.undefined();
    };
  }

  private static PerSegment map(PerSegment operand, DoubleUnaryOperator function) {
    return (segment, relevance) -> {
      PerDocument value = operand.in(segment, relevance);
      return document -> function.applyAsDouble(value.of(document));
    };
  }

  private static PerSegment fold(
      List<Formula> formulas, Fields fields, DoubleBinaryOperator function) {
    List<PerSegment> operands = formulas.stream().map(each -> compile(each, fields)).toList();
    return (segment, relevance) -> {
      PerDocument[] values = new PerDocument[operands.size()];
      for (int i = 0; i < values.length; i++) {
        values[i] = operands.get(i).in(segment, relevance);
      }
      return document -> {
        double result = values[0].of(document);
        for (int i = 1; i < values.length; i++) {
          result = function.applyAsDouble(result, values[i].of(document));
        }
        return result;
      };
    };
  }

  @Override
  public DoubleValues getValues(LeafReaderContext leaf, DoubleValues relevance) throws IOException {
    // the length of the description stands for the size of the formula
    WorkMeter meter = cost.meter();
    meter.count(description.length());
    PerDocument computed = computation.in(leaf.reader(), relevance);
    return new DoubleValues() {
      private double value;

      @Override
      public boolean advanceExact(int document) throws IOException {
        meter.pass(description.length());
        value = Math.min(computed.of(document), Float.MAX_VALUE);
        return true;
      }

      @Override
      public double doubleValue() {
        return value;
      }
    };
  }

  @Override
  public boolean needsScores() {
    return true;
  }

  @Override
  public DoubleValuesSource rewrite(IndexSearcher searcher) {
    cost.meter().step();
    return this;
  }

  @Override
  public boolean isCacheable(LeafReaderContext leaf) {
    return false;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return description.hashCode();
  }

  @Override
  public String toString() {
    return description;
  }
}
