// SPDX-License-Identifier: Apache-2.0
/**
 * Buckets, the documents in which MongoDB stores and dumps the measurements of a time series. TapDB
 * only exchanges them: {@link io.tapdb.document.bucket.BucketReader} takes plain and compressed
 * ones apart, {@link io.tapdb.document.bucket.BucketRows} makes plain ones.
 */
package io.tapdb.document.bucket;
