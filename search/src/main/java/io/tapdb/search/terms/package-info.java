// SPDX-License-Identifier: Apache-2.0
/**
 * Queries for all terms of a field that pass a test: ranges, patterns and fuzzy words. Lucene's own
 * build automata of any size in calls that cannot be interrupted. Start at {@link
 * io.tapdb.search.terms.TermAutomata}, which builds them step by step.
 */
package io.tapdb.search.terms;
