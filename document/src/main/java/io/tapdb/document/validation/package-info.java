// SPDX-License-Identifier: Apache-2.0
/**
 * The validators of collections: whether a document may be stored, and if not, why.
 *
 * <p>{@link io.tapdb.document.validation.Validator} decides with an ordinary filter. That filter is
 * rearranged when it is parsed, so reasons come from a second tree of {@code Clause}s, which has
 * the shape of the text that the user wrote.
 */
package io.tapdb.document.validation;
