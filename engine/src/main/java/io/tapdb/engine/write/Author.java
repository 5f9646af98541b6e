// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

/** Who makes a write; collections may accept one author and refuse another. */
public enum Author {
  /** A client, or the node on behalf of one. */
  USER,
  /** A link, which repeats what happened at its origin. */
  LINK,
  /** A limit of size or age. Its deletes are marked in the log, and mirrors do not repeat them. */
  RETENTION
}
