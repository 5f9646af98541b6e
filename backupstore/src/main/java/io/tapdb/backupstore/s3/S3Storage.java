// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

/**
 * How the server is asked to keep new objects. What is null is left to the bucket.
 *
 * @param encryption the kind of server-side encryption
 * @param kmsKey the key of KMS for it
 */
public record S3Storage(String storageClass, String encryption, String kmsKey) {
  /** Leaves everything to the bucket. */
  public static final S3Storage DEFAULT = new S3Storage(null, null, null);

  /** Whether objects of a storage class must be thawed before they can be read. */
  public static boolean isArchive(String storageClass) {
    return "GLACIER".equalsIgnoreCase(storageClass)
        || "DEEP_ARCHIVE".equalsIgnoreCase(storageClass);
  }
}
