// SPDX-License-Identifier: Apache-2.0
/**
 * Phrases with so many synonyms that their wordings cannot be listed. Start at {@link
 * io.tapdb.search.phrase.GraphPhraseQuery}.
 */
@NullMarked
package io.tapdb.search.phrase;

import org.jspecify.annotations.NullMarked;
