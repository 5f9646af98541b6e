// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.vector.VectorFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;

/**
 * Maps one record to a block of Lucene's documents. Each embedded document comes before the one
 * that it lies in, which is how Lucene's joins find them.
 */
public final class RecordMapper {

  /** What a field costs besides its text, in the unit of {@link Analysis#BUDGET}. */
  private static final int FIELD_COST = 128;

  private final TextDefinition definition;
  private final Analyzers analyzers;
  private final DynamicPaths dynamicPaths;
  private final VectorFields vectors;
  private final List<Document> block = new ArrayList<>();
  private final Map<String, Integer> parts = new HashMap<>();
  private double cost;

  public RecordMapper(
      TextDefinition definition,
      Analyzers analyzers,
      DynamicPaths dynamicPaths,
      VectorFields vectors) {
    this.definition = definition;
    this.analyzers = analyzers;
    this.dynamicPaths = dynamicPaths;
    this.vectors = vectors;
  }

  /**
   * The block of a record.
   *
   * @throws TapdbException if indexing it would take too much memory
   */
  public List<Document> map(Doc record, Analyzer analyzer) {
    new Part(definition.root()).fill(record);
    if (cost > Vocabulary.MAX_TERMS) {
      Vocabulary.check(block, analyzer);
    }
    return block;
  }

  /** One of Lucene's documents while it is filled. */
  private final class Part implements ValueFields.Sink {
    private final Level level;
    private final Document document = new Document();
    private final Set<String> present = new HashSet<>();

    Part(Level level) {
      this.level = level;
    }

    void fill(Doc source) {
      if (definition.levels().size() > 1) {
        add(new StringField(LuceneField.LEVEL, level.path(), Field.Store.NO));
      }
      if (!level.isRoot()) {
        long earlier = parts.merge(level.path(), 1, Integer::sum) - 1L;
        add(new NumericDocValuesField(LuceneField.PART, earlier));
      }
      fields(level.mapping(), level.isRoot() ? "" : level.path() + ".", source);
      block.add(document);
    }

    @Override
    public void charge(double more) {
      cost += more;
      if (cost > Analysis.BUDGET) {
        throw SearchError.of("the document has too many values, or too many grams, for an index");
      }
    }

    @Override
    public void add(Field field) {
      charge(FIELD_COST);
      document.add(field);
    }

    /** No path leads to a field with a dot in its name. */
    private void fields(Mapping mapping, String prefix, Doc source) {
      for (FieldCursor field = source.fields(); field.next(); ) {
        String name = field.name();
        List<Indexed> types = mapping.typesOf(name);
        if (types.isEmpty()
            || name.indexOf('.') >= 0
            || prefix.length() + name.length() > Mapping.MAX_PATH_CHARS) {
          continue;
        }
        String path = prefix + name;
        if (Mapping.find(types, Indexed.Vector.class) != null) {
          vectors.add(document, path, field.value());
          markPresent(path);
          if (types.size() == 1) {
            continue;
          }
        }
        value(types, path, !mapping.named().containsKey(name), field.value());
      }
    }

    private void value(List<Indexed> types, String path, boolean dynamic, Value value) {
      if (value.isArray()) {
        for (FieldCursor element = value.doc().fields(); element.next(); ) {
          value(types, path, dynamic, element.value());
        }
        return;
      }
      ValueFields fields = new ValueFields(level, path, value, analyzers);
      if (ValueKind.NULL.has(value) && admit(path, dynamic)) {
        fields.addNull(this);
      }
      for (Indexed type : types) {
        if (value.isDocument() && type instanceof Indexed.Nested nested) {
          markPresent(path);
          fields(nested.mapping(), path + ".", value.doc());
        } else if (value.isDocument() && type instanceof Indexed.Embedded embedded) {
          markPresent(path);
          new Part(embedded.level()).fill(value.doc());
        } else if (fields.fits(type) && admit(path, dynamic)) {
          fields.add(type, this);
        }
      }
    }

    /** Notes that a path has a value, and returns whether it may have fields. */
    private boolean admit(String path, boolean dynamic) {
      markPresent(path);
      String mark = LuceneField.mark(level.path(), path);
      if (!dynamic || dynamicPaths.admit(mark)) {
        return true;
      }
      add(new StringField(LuceneField.LEFT_OUT, mark, Field.Store.NO));
      return false;
    }

    private void markPresent(String path) {
      if (present.add(path)) {
        String mark = LuceneField.mark(level.path(), path);
        charge(mark.length());
        add(new StringField(LuceneField.PRESENT, mark, Field.Store.NO));
      }
    }
  }
}
