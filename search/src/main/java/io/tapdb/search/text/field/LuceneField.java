// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.search.text.Indexed;
import io.tapdb.document.search.text.Level;
import io.tapdb.document.search.text.TextDefinition;
import java.util.Locale;

/**
 * One of Lucene's fields. A path has a field for each kind of its values, and again in each level
 * of embedded documents that indexes it.
 *
 * @param level the path of its {@link Level}
 * @param multi the name of another analysis of a string, or null
 */
public record LuceneField(Kind kind, String level, String path, String multi) {
  /** What a field holds. */
  public enum Kind {
    /** Analyzed text. */
    STRING,
    /** The grams of analyzed text. */
    AUTOCOMPLETE,
    /** Tokens, booleans, ObjectIds, UUIDs and nulls, as terms of {@link Keys}. */
    KEY,
    /** All values that can be sorted, as doc values of {@link Keys}. */
    SORT,
    /** Points and doc values, by a {@link Scale}. */
    NUMBER,
    /** Points and doc values, in milliseconds. */
    DATE,
    /** Places on earth. */
    POINT,
    /** The triangles of geometries. */
    SHAPE;

    private final String prefix = name().toLowerCase(Locale.ROOT) + ":";

    /** The name of the field of this kind for a path. */
    public String at(Level level, String path) {
      return new LuceneField(this, level.path(), path, null).name();
    }
  }

  /** Has the path of its level in each document, if the index has embedded documents. */
  public static final String LEVEL = "level";

  /** Numbers the embedded documents of one record and level, from 0. */
  public static final String PART = "part";

  /** Has a {@link #mark} for each path at which a document has an indexed value. */
  public static final String PRESENT = "present";

  /** Has a {@link #mark} for each path of a record that {@link DynamicPaths} has refused. */
  public static final String REFUSED = "refused";

  /** The same in the files of 0.8.0, where deleted documents counted against the bound. */
  public static final String FORMERLY_REFUSED = "leftOut";

  /** Stands for a path in a level. */
  public static String mark(String level, String path) {
    return level + '\0' + path;
  }

  /** The mark of its path. */
  public String mark() {
    return mark(level, path);
  }

  /** Whether the index has it without naming its path. */
  boolean isDynamic(TextDefinition definition) {
    Level holder = definition.levels().get(level);
    return holder != null && !holder.names(path);
  }

  /** The field with this name; null for those that belong to no path. */
  public static LuceneField parse(String name) {
    for (Kind kind : Kind.values()) {
      if (name.startsWith(kind.prefix)) {
        String[] parts = name.substring(kind.prefix.length()).split("\0", -1);
        return new LuceneField(
            kind, parts.length > 1 ? parts[1] : "", parts[0], parts.length > 2 ? parts[2] : null);
      }
    }
    return null;
  }

  /** Its name in Lucene. The parts are set apart by zeros, which no name in BSON has. */
  public String name() {
    if (multi != null) {
      return kind.prefix + path + '\0' + level + '\0' + multi;
    }
    return level.isEmpty() ? kind.prefix + path : kind.prefix + path + '\0' + level;
  }

  /** Its type in a definition if it holds text or grams, and otherwise null. */
  public Indexed textType(TextDefinition definition) {
    Level holder = definition.levels().get(level);
    if (kind == Kind.AUTOCOMPLETE) {
      return holder.typeAt(path, Indexed.Autocomplete.class);
    }
    Indexed.Text text = kind == Kind.STRING ? holder.typeAt(path, Indexed.Text.class) : null;
    return text == null || multi == null ? text : text.multi().get(multi);
  }
}
