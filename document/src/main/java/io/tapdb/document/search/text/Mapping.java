// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How the fields of a document are indexed: those that it names, and all others. */
public final class Mapping {
  /** A field at a longer path is not indexed. */
  public static final int MAX_PATH_CHARS = 1000;

  private final Map<String, List<Indexed>> fields = new LinkedHashMap<>();
  private final List<Indexed> dynamicValues;
  private final List<Indexed> others;

  /**
   * A mapping that names no field yet.
   *
   * @param dynamic the types of the fields that it does not name, at any depth
   */
  Mapping(List<Indexed> dynamic) {
    this(dynamic, dynamic.isEmpty() ? null : new Mapping(dynamic, null));
  }

  private Mapping(List<Indexed> dynamic, Mapping below) {
    dynamicValues = dynamic;
    Indexed nested = new Indexed.Nested(below == null ? this : below);
    others = dynamic.isEmpty() ? dynamic : with(dynamic, nested);
  }

  private static List<Indexed> with(List<Indexed> types, Indexed more) {
    return Stream.concat(types.stream(), Stream.of(more)).toList();
  }

  /** Names a field, while the definition is parsed. A dotted name goes into subdocuments. */
  void add(String name, List<Indexed> types) {
    int dot = name.indexOf('.');
    if (dot < 0) {
      fields.put(name, types);
      return;
    }
    String head = name.substring(0, dot);
    List<Indexed> present = fields.getOrDefault(head, dynamicValues);
    Indexed.Nested nested = find(present, Indexed.Nested.class);
    if (nested == null) {
      nested = new Indexed.Nested(new Mapping(dynamicValues));
      fields.put(head, with(present, nested));
    }
    nested.mapping().add(name.substring(dot + 1), types);
  }

  /** The fields that it names. */
  public Map<String, List<Indexed>> named() {
    return Collections.unmodifiableMap(fields);
  }

  /** The types of the field with this name; none if it is not indexed. */
  public List<Indexed> typesOf(String name) {
    return fields.getOrDefault(name, others);
  }

  /** The types of the field at a dotted path. */
  public List<Indexed> typesAt(String path) {
    Mapping holder = holderOf(path);
    return holder == null ? List.of() : holder.typesOf(path.substring(path.lastIndexOf('.') + 1));
  }

  /** Whether the definition names the field at a dotted path. */
  public boolean names(String path) {
    Mapping holder = holderOf(path);
    return holder != null && holder.fields.containsKey(path.substring(path.lastIndexOf('.') + 1));
  }

  private Mapping holderOf(String path) {
    Mapping holder = this;
    int from = 0;
    for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', from)) {
      Indexed.Nested nested = find(holder.typesOf(path.substring(from, dot)), Indexed.Nested.class);
      if (nested == null) {
        return null;
      }
      holder = nested.mapping();
      from = dot + 1;
    }
    return holder;
  }

  /** The type of this class among those of a field, or null. */
  public static <T extends Indexed> T find(List<Indexed> types, Class<T> wanted) {
    for (Indexed type : types) {
      if (wanted.isInstance(type)) {
        return wanted.cast(type);
      }
    }
    return null;
  }
}
