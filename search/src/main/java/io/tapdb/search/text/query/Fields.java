// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.TapdbException;
import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.Mapping;
import io.tapdb.document.search.text.SearchError;
import io.tapdb.document.search.text.SearchPath;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.cost.SearchCost;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.text.field.DynamicPaths;
import io.tapdb.search.text.field.LivePaths;
import io.tapdb.search.text.field.LuceneField;
import io.tapdb.search.text.field.Scale;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.Query;

/**
 * Finds the fields that the paths of a query stand for, in one level of one index.
 *
 * @param onRead is told each path that is looked up
 */
public record Fields(
    TextDefinition definition,
    Level level,
    IndexReader reader,
    SearchCost cost,
    Consumer<SearchPath> onRead) {
  public Fields(TextDefinition definition, Level level, IndexReader reader, SearchCost cost) {
    this(definition, level, reader, cost, path -> {});
  }

  /** A field of analyzed text. */
  public record Text(LuceneField field, Indexed.Text type) {
    public String name() {
      return field.name();
    }
  }

  /** A field of numbers or dates. */
  public record Column(String name, Scale scale) {}

  public Fields in(Level other) {
    return new Fields(definition, other, reader, cost, onRead);
  }

  /** The same fields, which gather the queries for the {@link UnknownValues} of their paths. */
  Fields gathering(Set<Query> unknown) {
    Consumer<SearchPath> gather =
        path -> {
          try {
            unknown.addAll(UnknownValues.at(path, reader));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    return new Fields(definition, level, reader, cost, onRead.andThen(gather));
  }

  public String name(LuceneField.Kind kind, String path) {
    return kind.at(level, path);
  }

  /** The types of a path; it fails if the index has no room for that path. */
  public List<Indexed> types(String path) {
    cost.meter().step();
    onRead.accept(SearchPath.of(path));
    List<Indexed> types = level.typesAt(path);
    try {
      if (!types.isEmpty() && LivePaths.isRefused(reader, level, path)) {
        throw leftOut(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return types;
  }

  public <T extends Indexed> T type(String path, Class<T> wanted) {
    return Mapping.find(types(path), wanted);
  }

  private static TapdbException leftOut(String path) {
    return SearchError.of(
        "the index has left out \""
            + path
            + "\", because it has more than "
            + DynamicPaths.COMMON
            + " dynamic fields: name the fields that you search in its definition");
  }

  public static TapdbException notIndexedAs(String path, String type) {
    return SearchError.of("Path '" + path + "' needs to be indexed as " + type);
  }

  /** The paths of the index that one path of a query stands for. */
  public Collection<String> expand(SearchPath path) {
    return expand(path, kind -> true);
  }

  private List<String> expand(SearchPath path, Predicate<LuceneField.Kind> wanted) {
    if (!path.wildcard()) {
      return List.of(path.name());
    }
    onRead.accept(path);
    Set<String> paths = new TreeSet<>();
    try {
      for (LeafReaderContext leaf : reader.leaves()) {
        LivePaths live = new LivePaths(leaf.reader());
        for (FieldInfo info : leaf.reader().getFieldInfos()) {
          cost.meter().pass(info.name.length() + path.name().length());
          LuceneField field = LuceneField.parse(info.name);
          boolean fits =
              field != null
                  && wanted.test(field.kind())
                  && field.level().equals(level.path())
                  && path.matches(field.path());
          if (fits && !paths.contains(field.path()) && live.has(field)) {
            paths.add(field.path());
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return List.copyOf(paths);
  }

  /** The fields of analyzed text among those of some paths. */
  public List<Text> texts(List<SearchPath> paths) {
    List<Text> texts = new ArrayList<>();
    for (SearchPath path : paths) {
      for (String name : expand(path, LuceneField.Kind.STRING::equals)) {
        Indexed.Text type = type(name, Indexed.Text.class);
        if (type != null && path.multi() != null) {
          type = type.multi().get(path.multi());
        }
        if (type != null) {
          LuceneField field =
              new LuceneField(LuceneField.Kind.STRING, level.path(), name, path.multi());
          texts.add(new Text(field, type));
        } else if (path.multi() != null && !path.wildcard()) {
          throw notIndexedAs(name, "string with the multi '" + path.multi() + "'");
        }
      }
      if (texts.size() > Translation.MAX_TERMS) {
        throw Translation.tooManyTerms();
      }
    }
    return texts;
  }

  /** The field with the numbers or the dates of a path; null if those are not indexed. */
  public Column column(String path, ValueKind kind) {
    if (kind == ValueKind.DATE) {
      return types(path).contains(new Indexed.Plain(kind))
          ? new Column(name(LuceneField.Kind.DATE, path), Scale.DATES)
          : null;
    }
    Indexed.Numeric type = type(path, Indexed.Numeric.class);
    return type == null ? null : new Column(name(LuceneField.Kind.NUMBER, path), Scale.of(type));
  }
}
