// SPDX-License-Identifier: Apache-2.0
/**
 * BSON documents and MongoDB's query language, independent of storage. This package has what all
 * parts share: errors and their codes, names of collections, {@link io.tapdb.document.Operation},
 * which interrupts long work, and {@link io.tapdb.document.MemoryAccount}, which limits memory.
 *
 * <p>The packages, from the bottom up:
 *
 * <ul>
 *   <li>{@code io}: a thread for a long call of a library
 *   <li>{@code bson}: values and documents read in place, their order, keys of indexes
 *   <li>{@code collation}: the order of strings in a language
 *   <li>{@code bucket}: the form in which MongoDB stores and dumps time series
 *   <li>{@code geo}, {@code text}: shapes and distances; words, their stems and scores
 *   <li>{@code sort}, {@code regex}, {@code expression}, {@code schema}, {@code filter}, {@code
 *       projection}, {@code window}, {@code aggregate}, {@code update}: the query language, one
 *       class for each operator, parsed once into a tree that is then run
 * </ul>
 */
package io.tapdb.document;
