// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.text.analysis.Analysis;
import io.tapdb.search.text.analysis.Analyzers;
import io.tapdb.search.text.field.FieldGroups.Content;
import io.tapdb.search.text.field.FieldGroups.Group;
import io.tapdb.search.vector.VectorFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
  /**
   * Bounds the memory for the paths of a record that the index does not have, which can be
   * millions. One top-level field may use half of what is left.
   */
  private static final long UNKNOWN_PATHS_BUDGET = Analysis.BUDGET / 8;

  private final TextDefinition definition;
  private final Analyzers analyzers;
  private final DynamicPaths dynamicPaths;
  private final VectorFields vectors;
  private final Omissions omissions = new Omissions();
  private final FieldGroups groups = new FieldGroups(omissions);
  private final List<Filled> filled = new ArrayList<>();
  private final Map<String, Integer> parts = new HashMap<>();
  private final Set<String> unknownPaths = new HashSet<>();

  /** The top-level fields with paths that are not tracked, or the path above them all. */
  private final Set<String> untracked = new TreeSet<>();

  private long unknownCost;
  private long unknownLimit;

  /** An embedded document, and the group that it is kept or left out with. */
  private record Filled(Document document, Group group) {}

  /** Has the fields of a value held back for a document. */
  private record GroupSink(Group group, Document document) implements ValueFields.Sink {
    @Override
    public void charge(double cost) {
      group.charge(cost);
    }

    @Override
    public void add(Field field) {
      group.add(document, field);
    }
  }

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

  /** The block of a record, without the fields that would take too much memory. */
  public List<Document> map(Doc record, Analyzer analyzer) {
    Document root = new Part(definition.root(), null).fill(record);
    if (groups.mayExceedVocabulary() || analyzers.mayGiveUp()) {
      groups.analyze(analyzer);
    }
    for (String mark : groups.admit(dynamicPaths)) {
      root.add(new StringField(LuceneField.REFUSED, mark, Field.Store.NO));
    }
    groups.deliver(root);
    untracked.forEach(branch -> UnknownValues.mark(root, branch));
    List<Document> block = new ArrayList<>();
    for (Filled each : filled) {
      if (!each.group().isLeftOut()) {
        block.add(each.document());
      }
    }
    block.add(root);
    omissions.noteIn(block, record);
    return block;
  }

  /** Whether there is memory to keep track of a dynamic path. */
  private boolean tracks(String mark) {
    if (dynamicPaths.has(mark) || unknownPaths.contains(mark)) {
      return true;
    }
    if (unknownCost >= unknownLimit) {
      return false;
    }
    unknownCost += FieldGroups.FIELD_COST + mark.length();
    return unknownPaths.add(mark);
  }

  /** One of Lucene's documents while it is filled. */
  private final class Part {
    private final Level level;

    /** Null for the root. */
    private final Group within;

    private final Document document = new Document();
    private final Set<String> present = new HashSet<>();

    Part(Level level, Group within) {
      this.level = level;
      this.within = within;
    }

    Document fill(Doc source) {
      if (definition.levels().size() > 1) {
        add(new StringField(LuceneField.LEVEL, level.path(), Field.Store.NO), 0);
      }
      if (!level.isRoot()) {
        long earlier = parts.merge(level.path(), 1, Integer::sum) - 1L;
        add(new NumericDocValuesField(LuceneField.PART, earlier), 0);
      }
      fields(level.mapping(), level.isRoot() ? "" : level.path() + ".", source);
      return document;
    }

    /** Adds a field that describes the document itself. */
    private void add(Field field, int chars) {
      if (within == null) {
        document.add(field);
      } else {
        within.charge(chars);
        within.add(document, field);
      }
    }

    /** No path leads to a field with a dot in its name. */
    private void fields(Mapping mapping, String prefix, Doc source) {
      for (FieldCursor field = source.fields(); field.next(); ) {
        String name = field.name();
        List<Indexed> types = mapping.typesOf(name);
        if (types.isEmpty() || name.indexOf('.') >= 0) {
          continue;
        }
        if (prefix.length() + name.length() > Mapping.MAX_PATH_CHARS) {
          omissions.add(prefix + name, "its path is too long");
          continue;
        }
        if (prefix.isEmpty()) {
          unknownLimit = unknownCost + (UNKNOWN_PATHS_BUDGET - unknownCost) / 2;
        }
        String path = prefix + name;
        if (Mapping.find(types, Indexed.Vector.class) != null) {
          vectors.add(document, path, field.value(), omissions);
          markPresent(path);
          if (types.size() == 1) {
            continue;
          }
        }
        String mark =
            mapping.named().containsKey(name) ? null : LuceneField.mark(level.path(), path);
        value(types, path, mark, field.value());
      }
    }

    /** Maps a value; the mark of its path is given if that is dynamic. */
    private void value(List<Indexed> types, String path, String mark, Value value) {
      if (value.isArray()) {
        for (FieldCursor element = value.doc().fields(); element.next(); ) {
          value(types, path, mark, element.value());
        }
        return;
      }
      ValueFields fields = new ValueFields(level, path, value, analyzers);
      if (ValueKind.NULL.has(value) && meet(path, mark)) {
        fields.addNull(new GroupSink(group(path, Content.VALUES, mark), document));
      }
      for (Indexed type : types) {
        if (value.isDocument() && type instanceof Indexed.Nested nested) {
          // the index may have paths below one that is not tracked
          var unused = meet(path, mark);
          fields(nested.mapping(), path + ".", value.doc());
        } else if (value.isDocument() && type instanceof Indexed.Embedded embedded) {
          markPresent(path);
          embed(embedded.level(), group(path, Content.EMBEDDED_DOCUMENTS, null), value.doc());
        } else if (fields.fits(type) && meet(path, mark)) {
          Group group =
              group(
                  path,
                  type instanceof Indexed.Autocomplete ? Content.GRAMS : Content.VALUES,
                  mark);
          if (!group.isLeftOut()) {
            fields.add(type, new GroupSink(group, document));
          }
        }
      }
    }

    private void embed(Level inner, Group group, Doc source) {
      if (!group.isLeftOut()) {
        filled.add(new Filled(new Part(inner, group).fill(source), group));
        if (group.isLeftOut()) {
          filled.removeIf(each -> each.group().isLeftOut());
        }
      }
    }

    private Group group(String path, Content content, String mark) {
      return groups.at(new FieldGroups.Key(within, path, content), mark);
    }

    /** Notes that a path has a value, and returns whether it may have fields. */
    private boolean meet(String path, String mark) {
      if (mark != null && !tracks(mark)) {
        omissions.add(path, "the document has too many different fields");
        if (!untracked.contains(UnknownValues.ALL)) {
          int dot = path.indexOf('.');
          untracked.add(dot < 0 ? UnknownValues.ALL : path.substring(0, dot));
        }
        return false;
      }
      markPresent(path);
      return true;
    }

    private void markPresent(String path) {
      if (present.add(path)) {
        String mark = LuceneField.mark(level.path(), path);
        add(new StringField(LuceneField.PRESENT, mark, Field.Store.NO), mark.length());
      }
    }
  }
}
