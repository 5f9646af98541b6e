// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldNameTable;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The projection of one document level: the root or a nested document.
 *
 * <p>For an array it is applied to each document in it. A value that is not a document is removed
 * by an inclusion and kept by an exclusion, and is replaced if there are computed fields below it.
 * Filled by a parser and immutable afterwards.
 */
final class ProjectionNode implements ProjectionItem {
  private static final int BYTES_PER_ITEM = 16;

  private final Map<String, ProjectionItem> children = new LinkedHashMap<>();

  /** The names of the children, for lookup by cursor. */
  private FieldNameTable names;

  private ProjectionItem[] items;
  private boolean inclusion;
  private boolean computes;

  /** Adds an item at a path below this node. */
  void add(FieldPath path, ProjectionItem item) {
    if (path.isLast()) {
      if (children.putIfAbsent(path.first(), item) != null) {
        throw new TapdbException(
            QueryErrorCode.PATH_COLLISION_AT_END, "Path collision at " + path.text());
      }
      return;
    }
    ProjectionItem present = children.computeIfAbsent(path.first(), name -> new ProjectionNode());
    if (!(present instanceof ProjectionNode child)) {
      throw new TapdbException(
          QueryErrorCode.PATH_COLLISION,
          "Path collision at "
              + path.text()
              + " remaining portion "
              + String.join(".", path.rest().parts()));
    }
    child.add(path.rest(), item);
  }

  void remove(String name) {
    children.remove(name);
  }

  /** Finishes the construction. */
  void finish(boolean asInclusion) {
    inclusion = asInclusion;
    names = new FieldNameTable(List.copyOf(children.keySet()));
    items = children.values().toArray(ProjectionItem[]::new);
    for (ProjectionItem item : items) {
      if (item instanceof ProjectionNode child) {
        child.finish(asInclusion);
        computes |= child.computes;
      } else {
        computes |= item instanceof Computed;
      }
    }
  }

  /** The document with at least the fields that this node copies. */
  Doc read(Doc document) {
    return inclusion
        ? document.withAtLeast(
            name -> children.containsKey(name) && !(children.get(name) instanceof Computed))
        : document;
  }

  boolean isInclusion() {
    return inclusion;
  }

  boolean isEmpty() {
    return children.isEmpty();
  }

  /**
   * Returns the projected document.
   *
   * @param root the whole document, from which fields are computed
   */
  Doc apply(Doc document, Doc root, Variables variables) {
    if (!computes) {
      return project(document, root, variables);
    }
    variables.enter();
    try {
      return project(document, root, variables);
    } finally {
      variables.leave();
    }
  }

  private Doc project(Doc document, Doc root, Variables variables) {
    variables.meter().pass(document.length() + (long) BYTES_PER_ITEM * items.length);
    DocWriter writer = new DocWriter(document.length());
    boolean[] found = new boolean[items.length];
    boolean[] written = new boolean[items.length];
    FieldCursor field = document.fields();
    while (field.next()) {
      int index = names.find(field);
      if (index < 0) {
        if (!inclusion) {
          writer.copy(field);
        }
        continue;
      }
      found[index] = true;
      if (items[index] == Fixed.INCLUDE) {
        writer.copy(field);
      } else if (!written[index]) {
        Value value = inPlace(items[index], field, document, root, variables);
        written[index] = !value.isMissing();
        writer.put(names.get(index), value);
        ValueLimits.checkBytes(writer.size());
      }
    }
    if (computes || hasPick()) {
      for (int i = 0; i < items.length; i++) {
        if (!written[i]) {
          append(i, found[i], writer, document, root, variables);
          ValueLimits.checkBytes(writer.size());
        }
      }
    }
    return writer.build();
  }

  private boolean hasPick() {
    return inclusion && Arrays.stream(items).anyMatch(ElemMatchProjection.class::isInstance);
  }

  /** The new value of the field, or missing. */
  private Value inPlace(
      ProjectionItem item, FieldCursor field, Doc document, Doc root, Variables variables) {
    return switch (item) {
      case ProjectionNode child -> child.existing(field.value(), root, variables);
      // copied fields come first, so computed ones are written last
      case Computed computed -> inclusion ? Value.MISSING : compute(computed, root, variables);
      case ElemMatchProjection pick -> inclusion ? Value.MISSING : pick.pick(document);
      case Fixed fixed -> fixed == Fixed.INCLUDE ? field.value() : Value.MISSING;
    };
  }

  private static Value compute(Computed computed, Doc root, Variables variables) {
    Value value = computed.expression().evaluate(root, variables);
    variables.holdInBuffer(value.length());
    return ValueLimits.checkNesting(value);
  }

  /** Writes the computed fields that did not replace an existing field. */
  private void append(
      int i, boolean found, DocWriter writer, Doc document, Doc root, Variables variables) {
    switch (items[i]) {
      case Computed computed -> {
        if (inclusion || !found) {
          variables.holdInBuffer(names.get(i).length());
          writer.put(names.get(i), compute(computed, root, variables));
        }
      }
      case ElemMatchProjection pick -> writer.put(names.get(i), pick.pick(document));
      case ProjectionNode child -> {
        if (child.computes) {
          writer.put(names.get(i), Value.of(child.apply(Doc.EMPTY, root, variables)));
        }
      }
      case Fixed fixed -> {
        // only existing fields are kept
      }
    }
  }

  /** The projection of an existing value. */
  Value existing(Value value, Doc root, Variables variables) {
    if (value.isDocument()) {
      return Value.of(apply(value.doc(), root, variables));
    }
    if (value.isArray()) {
      DocWriter elements = DocWriter.array();
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        variables.countStep();
        Value projected = existing(element.value(), root, variables);
        if (!projected.isMissing()) {
          elements.add(projected);
          ValueLimits.checkBytes(elements.size());
        }
      }
      return elements.buildArray();
    }
    if (!computes) {
      return inclusion ? Value.MISSING : value;
    }
    return Value.of(apply(Doc.EMPTY, root, variables));
  }

  void addIncluded(String prefix, Dependencies needed) {
    for (int i = 0; i < items.length; i++) {
      String path = prefix + names.get(i);
      switch (items[i]) {
        case ProjectionNode child -> child.addIncluded(path + '.', needed);
        case Fixed fixed -> {
          if (fixed == Fixed.INCLUDE) {
            needed.add(path);
          }
        }
        case Computed computed -> addParent(prefix, needed);
        case ElemMatchProjection pick -> needed.add(path);
      }
    }
  }

  /**
   * Adds the first part of the path to a computed field. The field replaces any value on this path
   * that is not a document, so the existing values are needed to compute the result.
   */
  private static void addParent(String prefix, Dependencies needed) {
    if (!prefix.isEmpty()) {
      needed.add(prefix.substring(0, prefix.indexOf('.')));
    }
  }

  void addComputed(String prefix, Dependencies needed) {
    for (int i = 0; i < items.length; i++) {
      String path = prefix + names.get(i);
      switch (items[i]) {
        case ProjectionNode child -> child.addComputed(path + '.', needed);
        case Computed computed -> {
          computed.expression().addDependencies(needed);
          addParent(prefix, needed);
        }
        case ElemMatchProjection pick -> needed.add(path);
        case Fixed fixed -> {
          // only copied, not used for computing
        }
      }
    }
  }

  List<String> computedFields() {
    return children.keySet().stream()
        .filter(name -> children.get(name) instanceof Computed)
        .toList();
  }

  /** The item of a field, or null. */
  ProjectionItem item(String name) {
    return children.get(name);
  }

  boolean computesOnlyAtTop() {
    return Arrays.stream(items)
        .noneMatch(
            item ->
                item instanceof ElemMatchProjection
                    || (item instanceof ProjectionNode child && child.computes));
  }

  /** Whether a field of the result has all or a part of that field of the input. */
  boolean copiesFrom(String name) {
    ProjectionItem item = children.get(name);
    return item == null ? !inclusion : item == Fixed.INCLUDE || item instanceof ProjectionNode;
  }

  boolean keeps(FieldPath path) {
    ProjectionItem item = children.get(path.first());
    if (item == null) {
      return !inclusion;
    }
    return switch (item) {
      case Fixed fixed -> fixed == Fixed.INCLUDE;
      case ProjectionNode child -> !path.isLast() && child.keeps(path.rest());
      case Computed computed -> false;
      case ElemMatchProjection pick -> false;
    };
  }
}
