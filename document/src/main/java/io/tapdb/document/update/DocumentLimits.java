// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

/**
 * Limits on the size and nesting depth of stored documents.
 *
 * @param maxBytes maximum size in bytes
 * @param maxDepth maximum nesting depth of documents and arrays, including the outermost document
 */
public record DocumentLimits(int maxBytes, int maxDepth) {
  /**
   * MongoDB's limits. The depth needs no feature level: every release replicates, reads and
   * validates documents of up to 200 levels.
   */
  public static final DocumentLimits DEFAULT = new DocumentLimits(16 * 1024 * 1024, 180);
}
