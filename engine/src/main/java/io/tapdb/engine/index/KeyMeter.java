// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;

/** Is told of each key of a document before it is allocated, and may refuse it by an exception. */
public interface KeyMeter {
  /** For a document that is stored, and whose keys are not kept. */
  KeyMeter NONE = length -> {};

  void add(int length);

  /** Is shown a key with the values that it was made of, and says whether the key is wanted. */
  default boolean keeps(byte[] key, Value[] values) {
    return true;
  }

  /** Is told that releases before 0.7.0 refuse the document in this index. */
  default void noteNewFormat() {}

  /** Whether the document may still be refused; not if it is committed, perhaps by any release. */
  default boolean mayRefuse() {
    return false;
  }

  /** The collation for this work: with its limits if the document may be refused, else without. */
  default Collation limiting(Collation collation) {
    return (mayRefuse() ? collation : collation.forStored()).metered(work());
  }

  /** Counts the work besides adding keys. */
  default WorkMeter work() {
    return WorkMeter.NONE;
  }
}
