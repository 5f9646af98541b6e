// SPDX-License-Identifier: Apache-2.0
/**
 * Text search: how strings become terms, and how documents are matched and scored by them.
 *
 * <p>{@link io.tapdb.document.text.TextFields} says which strings of a document a text index reads
 * and scores their terms; {@link io.tapdb.document.text.TextSearch} is a {@code $text} query
 * against such an index. Stemmers and stop words are Lucene's, and are loaded when a language is
 * first used.
 *
 * <p>Terms and scores are stored in indexes, so they are part of the data format: whatever changes
 * them, a new release of Lucene included, needs a new {@code textIndexVersion}. {@code
 * StoredTermsTest} pins them.
 */
package io.tapdb.document.text;
