// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Filters and pipelines as updates use them; implemented by the engine. */
public interface QueryLanguage {
  /**
   * Parses a filter.
   *
   * @throws io.tapdb.document.TapdbException when it is malformed
   */
  Predicate<Doc> filter(Doc condition);

  /**
   * Parses the stages of an update with an aggregation pipeline.
   *
   * @throws io.tapdb.document.TapdbException when it is malformed
   */
  UnaryOperator<Doc> pipeline(Value stages);

  /** The operation for which updates are applied. */
  default Operation operation() {
    return Operation.UNSTOPPABLE;
  }
}
