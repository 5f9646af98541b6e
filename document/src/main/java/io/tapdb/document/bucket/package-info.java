// SPDX-License-Identifier: Apache-2.0
/**
 * Buckets, the documents in which MongoDB stores and dumps the measurements of a time series. TapDB
 * only exchanges them. Start at {@link io.tapdb.document.bucket.BucketReader}.
 */
package io.tapdb.document.bucket;
