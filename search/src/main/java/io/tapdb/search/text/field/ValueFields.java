// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.Shape;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.text.analysis.Analyzers;
import java.util.Map;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.FieldType;
import org.apache.lucene.document.LongField;
import org.apache.lucene.document.SortedSetDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.IndexOptions;
import org.apache.lucene.util.BytesRef;

/**
 * Makes Lucene's fields for one value that is no array and no subdocument with fields of its own.
 */
record ValueFields(Level level, String path, Value value, Analyzers analyzers) {
  /** Receives the fields, and is told their cost before they are made. */
  interface Sink {
    void charge(double cost);

    void add(Field field);
  }

  private static final Map<Indexed.Detail, FieldType> WITH_NORMS = textTypes(true);
  private static final Map<Indexed.Detail, FieldType> WITHOUT_NORMS = textTypes(false);

  private static Map<Indexed.Detail, FieldType> textTypes(boolean norms) {
    return Map.of(
        Indexed.Detail.DOCS, textType(IndexOptions.DOCS, norms),
        Indexed.Detail.FREQS, textType(IndexOptions.DOCS_AND_FREQS, norms),
        Indexed.Detail.POSITIONS, textType(IndexOptions.DOCS_AND_FREQS_AND_POSITIONS, norms));
  }

  private static FieldType textType(IndexOptions options, boolean norms) {
    FieldType type = new FieldType();
    type.setIndexOptions(options);
    type.setOmitNorms(!norms);
    type.freeze();
    return type;
  }

  /** Whether a type is one for this value. */
  boolean fits(Indexed type) {
    return switch (type) {
      case Indexed.Text text -> value.isString();
      case Indexed.Autocomplete grams -> value.isString();
      case Indexed.Token token -> value.isString();
      case Indexed.Plain plain -> plain.kind().has(value);
      case Indexed.Geo geo -> value.isDocument() && value.doc().has("type");
      case Indexed.Numeric number ->
          value.type() == BsonTypes.DOUBLE
              ? number.doubles() && (!number.whole() || Double.isFinite(value.float64()))
              : number.integers() && ValueKind.NUMBER.has(value);
      default -> false;
    };
  }

  void addNull(Sink sink) {
    sink.add(new StringField(name(LuceneField.Kind.KEY), Keys.of(value), Field.Store.NO));
  }

  /** Adds the fields of a type that {@link #fits}. */
  void add(Indexed type, Sink sink) {
    switch (type) {
      case Indexed.Text text -> {
        String string = value.string();
        text(string, text, null, sink);
        text.multi().forEach((multi, other) -> text(string, other, multi, sink));
      }
      case Indexed.Autocomplete grams -> {
        String string = value.string();
        sink.charge(analyzers.grams(grams).cost(string));
        sink.add(
            new Field(
                name(LuceneField.Kind.AUTOCOMPLETE), string, WITH_NORMS.get(Indexed.Detail.FREQS)));
      }
      case Indexed.Token token -> key(Keys.ofToken(value.string(), token), sink);
      case Indexed.Numeric number -> scaled(LuceneField.Kind.NUMBER, Scale.of(number), sink);
      case Indexed.Geo geo -> geo(geo, sink);
      default -> {
        if (ValueKind.DATE.has(value)) {
          scaled(LuceneField.Kind.DATE, Scale.DATES, sink);
        } else {
          key(Keys.of(value), sink);
        }
      }
    }
  }

  private String name(LuceneField.Kind kind) {
    return kind.at(level, path);
  }

  private void text(String string, Indexed.Text type, String multi, Sink sink) {
    if (string.length() <= type.ignoreAbove()) {
      sink.charge(analyzers.named(type.analyzer()).cost(string));
      String name = new LuceneField(LuceneField.Kind.STRING, level.path(), path, multi).name();
      sink.add(
          new Field(name, string, (type.norms() ? WITH_NORMS : WITHOUT_NORMS).get(type.detail())));
    }
  }

  private void key(BytesRef key, Sink sink) {
    sink.add(new StringField(name(LuceneField.Kind.KEY), key, Field.Store.NO));
    sink.add(new SortedSetDocValuesField(name(LuceneField.Kind.SORT), key));
  }

  private void scaled(LuceneField.Kind kind, Scale scale, Sink sink) {
    sink.add(new LongField(name(kind), scale.encode(value), Field.Store.NO));
    sink.add(new SortedSetDocValuesField(name(LuceneField.Kind.SORT), Keys.of(value)));
  }

  private void geo(Indexed.Geo type, Sink sink) {
    Shape shape = Shape.ofStored(value.doc());
    if (shape != null) {
      Geometries.points(name(LuceneField.Kind.POINT), shape).forEach(sink::add);
      if (type.shapes()) {
        Geometries.triangles(name(LuceneField.Kind.SHAPE), shape).forEach(sink::add);
      }
    }
  }
}
