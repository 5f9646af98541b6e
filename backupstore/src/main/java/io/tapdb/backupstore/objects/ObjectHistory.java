// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.objects;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * All that a bucket with versions has under one name.
 *
 * @param name the name within its directory
 * @param versions the contents, newest first
 * @param deletions the times of the delete markers
 * @param isDeleted whether a delete marker hides all versions now
 */
public record ObjectHistory(
    String name, List<Version> versions, List<Long> deletions, boolean isDeleted) {
  /**
   * One content of an object, as it is stored.
   *
   * @param path the stored name of the object, with its directory
   * @param tag equal for two versions only if their contents are
   */
  public record Version(
      String path, String id, String tag, long bytes, long millis, boolean archived) {}

  /** Receives the histories of a directory. */
  public interface Visitor {
    void visit(ObjectHistory history) throws IOException;
  }

  /** The same history under another name. */
  public ObjectHistory named(String other) {
    return new ObjectHistory(other, versions, deletions, isDeleted);
  }

  /** The oldest version that the bucket still has. */
  public Optional<Version> first() {
    return versions.reversed().stream().findFirst();
  }

  /**
   * The version that was current at a time. S3 tells only seconds. So an object that was added in
   * that second counts, and deleting or overwriting it in that second does not.
   */
  public Optional<Version> at(long millis) {
    long from = Math.floorDiv(millis, 1000) * 1000;
    return versions.stream()
        .filter(each -> each.millis() < from)
        .findFirst()
        .filter(each -> !wasDeletedBefore(each, from))
        .or(
            () ->
                versions.reversed().stream()
                    .filter(each -> each.millis() >= from && each.millis() < from + 1000)
                    .findFirst());
  }

  /** A marker with the very time of a version belongs to the version before it, if there is one. */
  private boolean wasDeletedBefore(Version version, long millis) {
    if (!isDeleted && version.equals(versions.getFirst())) {
      return false;
    }
    long since = version.millis() + (version.equals(versions.getLast()) ? 0 : 1);
    return deletions.stream().anyMatch(each -> each >= since && each < millis);
  }

  /** The current version, and those that it overwrites, unless they were deleted or archived. */
  public List<Version> undeleted() {
    long deleted = deletions.stream().max(Long::compare).orElse(Long.MIN_VALUE);
    return isDeleted
        ? List.of()
        : versions.stream()
            .filter(
                each ->
                    (each.millis() > deleted && !each.archived())
                        || each.equals(versions.getFirst()))
            .toList();
  }
}
