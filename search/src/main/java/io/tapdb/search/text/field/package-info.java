// SPDX-License-Identifier: Apache-2.0
/**
 * The fields of Lucene that hold a document's values: their names, their encodings, and {@link
 * io.tapdb.search.text.field.RecordMapper}, which fills them. All of it is a format on disk.
 */
package io.tapdb.search.text.field;
