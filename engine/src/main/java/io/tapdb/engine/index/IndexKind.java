// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import java.util.Set;

/**
 * A kind of index: what is special about its specification, and how it derives keys. The name, the
 * flags, the expiry and the partial filter are common to all kinds.
 *
 * <p>Stored specifications are validated again when they are copied or changed, so each method must
 * accept what it has produced.
 */
public interface IndexKind {
  /** Its name in messages. */
  String name();

  /** Whether a key pattern, given or stored, asks for this kind. */
  default boolean claims(Doc keyPattern) {
    return KeyPatterns.names(keyPattern, name());
  }

  /**
   * Validates a key pattern and returns it as it is stored.
   *
   * @throws TapdbException naming what is invalid
   */
  Doc storedKey(Doc keyPattern);

  /** The names of the options that only this kind has. */
  default Set<String> options() {
    return Set.of();
  }

  /**
   * Validates a specification and appends the kind's own options, with defaults.
   *
   * @throws TapdbException when an option is invalid or does not go with this kind
   */
  default void complete(Doc given, DocWriter spec) {}

  /**
   * Refuses a new index that cannot exist next to another one of its collection.
   *
   * @param spec the new index, of this kind, as it would be stored
   * @param other a stored specification of any kind
   */
  default void checkBeside(Doc spec, Doc other) {}

  /** Whether an index of this kind can have another collation than the simple one. */
  default boolean supportsCollation() {
    return true;
  }

  /** Whether computing keys can take too long for an event loop, if only to load a library. */
  default boolean hasCostlyKeys() {
    return false;
  }

  /** Parses a stored specification. */
  KeySource keys(Doc spec);
}
