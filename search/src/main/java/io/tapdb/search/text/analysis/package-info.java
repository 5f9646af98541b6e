// SPDX-License-Identifier: Apache-2.0
/**
 * How strings become terms: the built-in analyzers, custom ones, the grams of {@code autocomplete},
 * and synonyms. Start at {@link io.tapdb.search.text.analysis.Analyzers}.
 *
 * <p>Indexes store these terms. {@code PinnedTokensTest} fails if a new release of a library
 * changes them; the indexes then have to be built again.
 */
package io.tapdb.search.text.analysis;
