// SPDX-License-Identifier: Apache-2.0
/**
 * Reads a collection as batches, a range of record ids at a time: from cached columns, with the
 * records that have changed since laid over them.
 */
@NullMarked
package io.tapdb.engine.range;

import org.jspecify.annotations.NullMarked;
