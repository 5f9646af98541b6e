// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.Comparator;

/**
 * A collection or view.
 *
 * @param options as {@code listCollections} shows them
 */
public record Listed(Namespace namespace, Doc options) {
  static final Comparator<Listed> ORDER =
      Comparator.comparing(Listed::isView).thenComparing(each -> each.namespace().toString());

  public boolean isView() {
    return options.has("viewOn");
  }

  /** The command that creates it under a name. */
  public Doc create(String name) {
    return new DocWriter().put("create", name).copyAll(options).build();
  }
}
