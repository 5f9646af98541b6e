// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.bson.Doc;

/** Parses the parts of a definition that are written in the query language, to report mistakes. */
public interface DefinitionParser {
  /**
   * Parses the pipeline of a view.
   *
   * @param options as they would be stored
   * @throws io.tapdb.document.TapdbException if it is not valid
   */
  void checkView(Doc options);

  /** The same for the validator of a collection, if it has one. */
  void checkValidator(Doc options);

  /** The same for the filter of a link. */
  void checkFilter(Doc filter);
}
