// SPDX-License-Identifier: Apache-2.0
/** Measures search and vector search, next to PostgreSQL with pgvector and to plain Lucene. */
package io.tapdb.perf.search;
