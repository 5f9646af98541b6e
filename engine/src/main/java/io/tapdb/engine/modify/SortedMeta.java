// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.index.IndexField;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Sorts the fields of the objects in the meta value of a new measurement by name, so that {@code
 * {a, b}} and {@code {b, a}} are one series.
 */
public final class SortedMeta {
  /** The heap that an element takes while its object is sorted. */
  private static final int ELEMENT_BYTES = 40;

  private record Element(int start, int end) {}

  private SortedMeta() {}

  /** The document to insert into a collection; the same object if there is nothing to sort. */
  public static Doc of(
      CollectionEntry collection,
      Doc document,
      Operation operation) { // not from the options, which would be parsed for each document
    List<IndexField> order =
        collection.isTimeSeries() ? collection.indexes().getFirst().fields() : List.of();
    String name = order.size() > 1 ? order.getFirst().path().text() : null;
    if (name == null || isSorted(document.get(name))) {
      return document;
    }

    Doc copy =
        new Doc(
            Arrays.copyOfRange(
                document.bytes(), document.offset(), document.offset() + document.length()));
    sort(copy.get(name), operation);
    return copy;
  }

  /** Sorts in place, which changes no length. */
  private static void sort(Value value, Operation operation) {
    if (!value.isDocument() && !value.isArray()) {
      return;
    }
    FieldCursor field = value.doc().fields();
    long count = 0;
    for (; field.next(); count++) {
      operation.meter().step();
      sort(field.value(), operation);
    }
    if (value.isDocument() && count > 1) {
      long bytes = count * ELEMENT_BYTES + value.length();
      operation.memory().grow(bytes, "sorting the fields of a meta value");
      try {
        rearrange(value.doc(), operation.meter());
      } finally {
        operation.memory().shrink(bytes);
      }
    }
  }

  private static void rearrange(Doc object, WorkMeter meter) {
    byte[] bytes = object.bytes();
    List<Element> elements = new ArrayList<>();
    FieldCursor field = object.fields();
    while (field.next()) {
      elements.add(new Element(field.elementStart(), field.elementEnd()));
    }
    int first = elements.getFirst().start();
    ByteBuffer sorted = ByteBuffer.allocate(elements.getLast().end() - first);
    meter.pass(sorted.capacity());
    elements.sort(
        (one, other) -> {
          meter.step();
          return compareNames(bytes, one.start(), other.start());
        });
    elements.forEach(each -> sorted.put(bytes, each.start(), each.end() - each.start()));
    sorted.get(0, bytes, first, sorted.capacity());
  }

  private static boolean isSorted(Value value) {
    if (!value.isDocument() && !value.isArray()) {
      return true;
    }
    FieldCursor field = value.doc().fields();
    int previous = -1;
    while (field.next()) {
      int start = field.elementStart();
      boolean descends =
          value.isDocument()
              && previous >= 0
              && compareNames(value.doc().bytes(), previous, start) > 0;
      if (descends || !isSorted(field.value())) {
        return false;
      }
      previous = start;
    }
    return true;
  }

  /** Compares the names of the elements that begin there, as bytes. */
  private static int compareNames(byte[] bytes, int one, int other) {
    int i = 1;
    while (bytes[one + i] == bytes[other + i] && bytes[one + i] != 0) {
      i++;
    }
    return Byte.compareUnsigned(bytes[one + i], bytes[other + i]);
  }
}
