// SPDX-License-Identifier: Apache-2.0
/**
 * Language-specific order and equality of strings. Start with {@link
 * io.tapdb.document.collation.Collation}; only {@code IcuOrder} touches ICU, which is loaded when
 * the first collation other than the simple one is used.
 */
package io.tapdb.document.collation;
