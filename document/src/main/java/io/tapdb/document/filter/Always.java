// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.expression.Dependencies;

/** A filter that matches every document, or one that matches none. */
public enum Always implements Filter {
  TRUE,
  FALSE;

  static Always of(boolean matches) {
    return matches ? TRUE : FALSE;
  }

  @Override
  public boolean matches(Doc document, ArrayPosition position) {
    return this == TRUE;
  }

  @Override
  public void addDependencies(Dependencies needed) {
    // reads no field
  }

  @Override
  public void describe(DocWriter into) {
    into.put(this == TRUE ? "$alwaysTrue" : "$alwaysFalse", 1);
  }

  @Override
  public void shape(StringBuilder into) {
    into.append(this == TRUE ? "true" : "false");
  }
}
