// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Reads one document of a definition or a query strictly. A null counts as missing, {@link #end}
 * refuses the fields that nobody has asked for, and each error names its place.
 */
final class Spec {
  private final Doc document;
  private final String place;
  private final Set<String> known = new HashSet<>();

  Spec(Doc document, String place) {
    this.document = document;
    this.place = place;
  }

  static Spec of(Value value, String place) {
    if (!value.isDocument()) {
      throw SearchError.of('"' + place + "\" must be a document");
    }
    return new Spec(value.doc(), place);
  }

  Doc document() {
    return document;
  }

  /** The document, for another parser that reads these fields. */
  Doc leaving(String... names) {
    known.addAll(List.of(names));
    return document;
  }

  /** The document, for another parser that reads all of it. */
  Doc leavingAll() {
    for (FieldCursor field = document.fields(); field.next(); ) {
      known.add(field.name());
    }
    return document;
  }

  String placeOf(String name) {
    return place.isEmpty() ? name : place + "." + name;
  }

  TapdbException invalid(String problem) {
    return SearchError.of((place.isEmpty() ? "the document " : '"' + place + "\" ") + problem);
  }

  TapdbException invalid(String name, String problem) {
    return SearchError.of('"' + placeOf(name) + "\" " + problem);
  }

  /** The value as it was written, which may be a null. */
  Value raw(String name) {
    known.add(name);
    return document.get(name);
  }

  boolean has(String name) {
    return !raw(name).isNullish();
  }

  Value value(String name) {
    if (!has(name)) {
      throw invalid(name, "is required");
    }
    return raw(name);
  }

  /** The one of these fields that it has. */
  String oneOf(Collection<String> names) {
    List<String> present = names.stream().filter(this::has).toList();
    if (present.size() != 1) {
      throw invalid("must have exactly one of " + String.join(", ", names));
    }
    return present.get(0);
  }

  String oneOf(String... names) {
    return oneOf(List.of(names));
  }

  String text(String name) {
    return textIn(name, value(name));
  }

  String text(String name, String otherwise) {
    return has(name) ? text(name) : otherwise;
  }

  /** A string that is not empty. */
  String name(String name) {
    if (text(name).isEmpty()) {
      throw invalid(name, "cannot be empty");
    }
    return text(name);
  }

  private String textIn(String name, Value value) {
    if (!value.isString()) {
      throw invalid(name, "must be a string");
    }
    return value.string();
  }

  String choice(String name, String... allowed) {
    if (!List.of(allowed).contains(text(name))) {
      throw invalid(name, "must be one of " + String.join(", ", allowed));
    }
    return text(name);
  }

  /** A choice whose default is the first. */
  String option(String name, String... allowed) {
    return has(name) ? choice(name, allowed) : allowed[0];
  }

  boolean flag(String name, boolean otherwise) {
    if (has(name) && raw(name).type() != BsonTypes.BOOLEAN) {
      throw invalid(name, "must be a boolean");
    }
    return has(name) ? raw(name).bool() : otherwise;
  }

  /** A finite number. */
  double number(String name) {
    if (!ValueKind.NUMBER.has(value(name)) || !Double.isFinite(Numbers.toDouble(raw(name)))) {
      throw invalid(name, "must be a finite number");
    }
    return Numbers.toDouble(raw(name));
  }

  double number(String name, double otherwise) {
    return has(name) ? number(name) : otherwise;
  }

  double positive(String name) {
    if (number(name) <= 0) {
      throw invalid(name, "must be positive");
    }
    return number(name);
  }

  int integer(String name, int min, int max) {
    double number = ValueKind.NUMBER.has(value(name)) ? Numbers.toDouble(raw(name)) : Double.NaN;
    if (number != Math.rint(number) || number < min || number > max) {
      throw invalid(name, "must be an integer from " + min + " to " + max);
    }
    return (int) number;
  }

  int integer(String name, int min, int max, int otherwise) {
    return has(name) ? integer(name, min, max) : otherwise;
  }

  /** Reads a nested document whole. */
  <T> T read(String name, Function<Spec, T> reader) {
    return of(value(name), placeOf(name)).whole(reader);
  }

  <T> T read(String name, Function<Spec, T> reader, T otherwise) {
    return has(name) ? read(name, reader) : otherwise;
  }

  <T> T whole(Function<Spec, T> reader) {
    T result = reader.apply(this);
    end();
    return result;
  }

  /** The elements of an array, or the one value that stands for them; none if it is missing. */
  List<Value> list(String name) {
    if (!has(name)) {
      return List.of();
    }
    return raw(name).isArray() ? raw(name).doc().values() : List.of(raw(name));
  }

  List<Value> oneOrMore(String name) {
    if (value(name).isArray() && raw(name).doc().isEmpty()) {
      throw invalid(name, "cannot be empty");
    }
    return list(name);
  }

  List<String> texts(String name) {
    return list(name).stream().map(value -> textIn(name, value)).toList();
  }

  /** Reads each document of a {@link #list} whole. */
  <T> List<T> each(String name, Function<Spec, T> reader) {
    List<T> all = new ArrayList<>();
    for (Value element : list(name)) {
      all.add(of(element, placeOf(name) + "[" + all.size() + "]").whole(reader));
    }
    return List.copyOf(all);
  }

  /** Reads a nested document whose names the user chooses; each gets a document of its own. */
  <T> Map<String, T> named(String name, BiFunction<Spec, String, T> reader) {
    Map<String, T> all = new LinkedHashMap<>();
    if (has(name)) {
      FieldCursor field = of(raw(name), placeOf(name)).document.fields();
      while (field.next()) {
        Spec single = new Spec(new DocWriter().copy(field).build(), placeOf(name));
        if (all.put(field.name(), reader.apply(single, field.name())) != null) {
          throw single.invalid(field.name(), "is there twice");
        }
      }
    }
    return all;
  }

  void end() {
    for (FieldCursor field = document.fields(); field.next(); ) {
      if (!known.contains(field.name())) {
        throw invalid("has the unrecognized field \"" + field.name() + '"');
      }
    }
  }
}
