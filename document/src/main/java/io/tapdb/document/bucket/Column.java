// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bucket;

import io.tapdb.document.bson.Value;

/** The values of one field of a bucket, row by row. */
interface Column {
  /** The value of the next row, which may be missing; null from the end of the column on. */
  Value next();
}
