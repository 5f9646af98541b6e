// SPDX-License-Identifier: Apache-2.0
/**
 * Tables for millions of groups, without an object for each. The collector sees a few arrays of
 * moderate size, which it neither has to trace nor to find room for in one piece.
 */
@NullMarked
package io.tapdb.document.table;

import org.jspecify.annotations.NullMarked;
