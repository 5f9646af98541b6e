// SPDX-License-Identifier: Apache-2.0
/**
 * The language of indexes of type {@code search}, as trees that know nothing of Lucene.
 *
 * <p>Start at {@link io.tapdb.document.search.text.TextDefinition} for definitions, and at {@link
 * io.tapdb.document.search.text.TextRequest} for {@code $search} and {@code $searchMeta}. Whatever
 * is wrong whichever index is asked is refused here.
 */
package io.tapdb.document.search.text;
