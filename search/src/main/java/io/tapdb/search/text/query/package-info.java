// SPDX-License-Identifier: Apache-2.0
/**
 * Translates operators into Lucene's queries. Start at {@link
 * io.tapdb.search.text.query.Translator}, which has the operators that combine others.
 */
package io.tapdb.search.text.query;
