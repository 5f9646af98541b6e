// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;

/**
 * Runs the JavaScript of one request. Its scripts share their global variables, and nothing else
 * sees those. Each {@code source} is a function, or the body of one whose last expression is its
 * result. Arguments and lists are BSON arrays.
 *
 * <p>A script that fails, is interrupted or exceeds a limit makes the method throw a {@link
 * io.tapdb.document.TapdbException}.
 */
public interface Scripts {
  /** Makes each field a global variable. */
  void define(Doc variables);

  /** Defines the functions and values in {@code system.js} of a database, and of no other. */
  void defineStored(String database);

  /** Only checks the syntax. */
  void compile(String source);

  /** Whether the result is truthy when the document is {@code this} and {@code obj}. */
  boolean test(String source, Doc document);

  /** The result for these arguments; null in place of {@code undefined}. */
  Value call(String source, Doc arguments);

  /**
   * Calls the function with the state and each list of arguments in turn. Each result is the next
   * state, and the last is returned.
   */
  Value fold(String source, Value state, Doc argumentLists);

  /** The calls of {@code emit} when the document is {@code this}, as an array of {@code {k, v}}. */
  Value map(String source, Doc document);
}
