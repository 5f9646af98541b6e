// SPDX-License-Identifier: Apache-2.0
/**
 * Rows as batches of values, on which filters, expressions and groups work in typed loops.
 *
 * <p>A {@link io.tapdb.document.batch.Batch} gives a {@link io.tapdb.document.batch.ValueVector}
 * for each path. An operator without a loop of its own runs once for each {@link
 * io.tapdb.document.batch.Distinct} value. A stage that takes batches offers a {@link
 * io.tapdb.document.batch.BatchSink} to its input. Work on a batch changes nothing until it is
 * committed, so whatever fails is done again row by row, and fails there in the order of the rows.
 */
@NullMarked
package io.tapdb.document.batch;

import org.jspecify.annotations.NullMarked;
