// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.schema;

/**
 * What a writer is for.
 *
 * @param overlay whether it makes small segments on the heap, which live for seconds
 * @param mergeBytes the heap that one merge may take
 */
public record WriterUse(boolean overlay, long mergeBytes) {}
