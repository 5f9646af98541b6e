// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.geo;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the values at a path that are meant as shapes. */
public final class Locations {
  private final FieldPath path;
  private final Predicate<Doc> isLeftOut;
  private final WorkMeter meter;
  private final List<Value> found = new ArrayList<>(1);

  private Locations(FieldPath path, Predicate<Doc> isLeftOut, WorkMeter meter) {
    this.isLeftOut = isLeftOut;
    this.path = path;
    this.meter = meter;
  }

  /**
   * The values at the path that are not null, through arrays; an array at the end is a list of
   * shapes unless it begins with a number. They include every shape that a filter can match there.
   */
  public static List<Value> at(FieldPath path, Doc document, WorkMeter meter) {
    return at(path, document, value -> false, meter);
  }

  /** The same without some of the documents that are the whole value at the path. */
  public static List<Value> at(
      FieldPath path, Doc document, Predicate<Doc> isLeftOut, WorkMeter meter) {
    Locations locations = new Locations(path, isLeftOut, meter);
    locations.follow(Value.of(document), 0);
    return locations.found;
  }

  private void follow(Value value, int part) {
    meter.pass(value.length());
    if (part == path.size()) {
      collect(value);
    } else if (value.isDocument()) {
      follow(value.doc().get(path.part(part)), part + 1);
    } else if (value.isArray()) {
      int picked = FieldPath.arrayIndex(path.part(part));
      FieldCursor element = value.doc().fields();
      for (int i = 0; element.next(); i++) {
        if (element.value().isDocument()) {
          follow(element.value(), part);
        }
        if (i == picked) {
          follow(element.value(), part + 1);
        }
      }
    }
  }

  private void collect(Value value) {
    if (value.isDocument() && isLeftOut.test(value.doc())) {
      return;
    }
    if (!value.isArray()) {
      add(value);
      return;
    }
    boolean pair = false;
    FieldCursor element = value.doc().fields();
    for (int i = 0; element.next(); i++) {
      if (i == 0 && element.value().isNumber()) {
        pair = true;
        add(value);
      } else if (!pair || Geometry.storedOrNull(element.value(), meter) != null) {
        add(element.value());
      }
    }
  }

  private void add(Value value) {
    if (!value.isNullish()) {
      found.add(value);
    }
  }
}
