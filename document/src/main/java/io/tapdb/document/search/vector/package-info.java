// SPDX-License-Identifier: Apache-2.0
/**
 * The syntax of vector search: a {@link io.tapdb.document.search.vector.VectorDefinition} of {@link
 * io.tapdb.document.search.vector.VectorField}s, and the {@link
 * io.tapdb.document.search.vector.VectorQuery} of {@code $vectorSearch}.
 */
package io.tapdb.document.search.vector;
