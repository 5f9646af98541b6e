// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import java.nio.charset.StandardCharsets;

/**
 * Identifies a link and its row.
 *
 * @param name unique among the rows of a data set
 * @param local whether the row is among the data of this node only, like a target in {@code local}
 */
public record LinkId(String name, boolean local) {
  /** The id of a replicated row. */
  public static LinkId of(String name) {
    return new LinkId(name, false);
  }

  byte[] key() {
    return name.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return name;
  }
}
