// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.geo.SphereKind;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The options of an index that have no effect on its keys and are mostly kept only to be listed,
 * such as {@code background}. In memory they are part of its specification, and follow the name.
 *
 * <p>Releases before 0.8.0 take {@code sparse: false} for another index, and as replica clusters
 * refuse all of these options. So whatever is logged, stored or sent to such a cluster has them in
 * a field beside the specifications, which those releases pass over. That needs no feature level.
 */
public final class IdleOptions {
  /** The field with the idle options of each specification of a document, in their order. */
  private static final String FIELD = "idleOptions";

  /** The versions that earlier releases store in place of those that give the same keys. */
  private static final Doc VERSIONS =
      new DocWriter().put("v", 2).put(SphereKind.VERSION_FIELD, SphereKind.VERSION).build();

  private IdleOptions() {}

  /** The specification without them, as earlier releases store it. */
  public static Doc bare(Doc spec) {
    DocWriter bare = new DocWriter(spec.length());
    FieldCursor field = spec.fields();
    while (field.next()) {
      if (!isIdle(field, spec)) {
        bare.copy(field);
      } else {
        bare.put(field.name(), VERSIONS.get(field.name()));
      }
    }
    return bare.build();
  }

  private static Doc in(Doc spec) {
    DocWriter idle = new DocWriter();
    FieldCursor field = spec.fields();
    while (field.next()) {
      if (isIdle(field, spec)) {
        idle.copy(field);
      }
    }
    return idle.build();
  }

  private static boolean isIdle(FieldCursor option, Doc spec) {
    return switch (option.name()) {
      case "background", "bucketSize", "coarsestIndexedLevel", "finestIndexedLevel" -> true;
      case "sparse" -> !KeyPatterns.isSet(option.value());
      case "v" -> option.value().sameBytes(Value.of(1));
      case SphereKind.VERSION_FIELD -> SphereKind.putsGeoJsonFirst(spec);
      case "default_language", "language_override" ->
          spec.get("key").isDocument() && !KeyPatterns.names(spec.get("key").doc(), "text");
      default -> false;
    };
  }

  private static Doc with(Doc bare, Doc idle) {
    DocWriter spec = new DocWriter(bare.length() + idle.length());
    FieldCursor field = bare.fields();
    while (field.next()) {
      if (VERSIONS.has(field.name()) && idle.has(field.name())) {
        spec.put(field.name(), idle.get(field.name()));
      } else {
        spec.copy(field);
      }
      if (field.nameIs("name")) {
        spec.copyAllBut(idle, "v", SphereKind.VERSION_FIELD);
      }
    }
    return spec.build();
  }

  /**
   * Takes them out of the specifications in a DDL entry or a description of a collection or index.
   */
  public static Doc setAside(Doc holder) {
    List<Doc> aside = new ArrayList<>();
    Doc bare =
        withSpecs(
            holder,
            spec -> {
              aside.add(in(spec));
              return bare(spec);
            });
    return aside.stream().allMatch(Doc::isEmpty)
        ? holder
        : new DocWriter().copyAll(bare).putDocs(FIELD, aside).build();
  }

  /**
   * Undoes {@link #setAside}. The document may come from another set, and is checked afterwards.
   */
  public static Doc putBack(Doc holder) {
    Value aside = holder.get(FIELD);
    if (!aside.isArray()) {
      return holder;
    }
    Iterator<Value> options = aside.doc().values().iterator();
    return withSpecs(
        holder.without(FIELD),
        spec -> {
          Value idle = options.hasNext() ? options.next() : Value.MISSING;
          return idle.isDocument() ? with(spec, idle.doc()) : spec;
        });
  }

  private static Doc withSpecs(Doc holder, UnaryOperator<Doc> change) {
    if ("createIndexes".equals(holder.firstName())) {
      return change.apply(holder);
    }
    DocWriter changed = new DocWriter(holder.length());
    FieldCursor field = holder.fields();
    while (field.next()) {
      Value value = field.value();
      changed.put(
          field,
          switch (field.name()) {
            case "o", "o2" -> changed(value, part -> withSpecs(part, change));
            case "index", "spec" -> changed(value, change);
            case "indexes" ->
                value.isArray()
                    ? Value.arrayOf(value.doc().values(each -> changed(each, change)))
                    : value;
            default -> value;
          });
    }
    return changed.build();
  }

  private static Value changed(Value value, UnaryOperator<Doc> change) {
    return value.isDocument() ? Value.of(change.apply(value.doc())) : value;
  }
}
