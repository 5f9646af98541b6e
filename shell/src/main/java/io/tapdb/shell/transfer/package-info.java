// SPDX-License-Identifier: Apache-2.0
/**
 * {@code tapdb import} and {@code tapdb export}.
 *
 * <p>An import reads an {@code InputFile} through a {@code DocumentSource} into {@code Importer},
 * which sends batches; an export reads a cursor and writes through a {@code DocumentSink} to an
 * {@code OutputFile}. Both keep only a few batches in memory.
 *
 * <p>{@code FileType} opens the source, and {@code BeforeImport} prepares the collection for it.
 * {@code TextInput} converts text to UTF-8, from the encoding that {@code Encodings} detects.
 * {@code DocumentScanner} splits JSON into documents; {@code CsvRows} splits tables, once {@code
 * TableShape} has detected separator and header.
 *
 * <p>A {@code Table} is read twice. {@code TableSurvey} counts each column's kinds of {@code
 * Figure} in a {@code ColumnSurvey}, and {@code Notations} decides from them how the column writes
 * numbers. Only then does {@code CsvSource} make documents.
 *
 * <p>If the user declares each column as a {@code TypedColumn}, {@code TypedSource} takes that
 * place. Its {@code TypedRows} reads cells with {@code TypedValues} and {@code DateLayout}.
 */
package io.tapdb.shell.transfer;
