// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

/**
 * A property of some collections that writes or periodic tasks look for. The catalog lists those
 * that have it, so that nobody has to go through all the others.
 */
public enum Trait {
  /** Its documents never reach the disk. */
  IN_MEMORY,

  /** Its documents expire, or would if expiry were on. */
  EXPIRING,

  /** It is a mirror or has sources. */
  LINKED,

  /** One of its indexes is being built. */
  BUILDING,

  /** It has search indexes. */
  SEARCHED,
  /** It holds the results of an unfinished {@code $out}. */
  UNFINISHED_OUTPUT;

  boolean isOf(CollectionEntry collection) {
    return switch (this) {
      case IN_MEMORY -> collection.isInMemory();
      case EXPIRING -> Retention.hasExpiry(collection);
      case LINKED ->
          collection.options().has(CollectionEntry.MIRROR)
              || collection.options().has(CollectionEntry.SOURCES);
      case BUILDING -> collection.indexes().stream().anyMatch(IndexEntry::building);
      case SEARCHED -> !collection.searchIndexes().isEmpty();
      case UNFINISHED_OUTPUT -> collection.namespace().isUnfinishedOutput();
    };
  }
}
