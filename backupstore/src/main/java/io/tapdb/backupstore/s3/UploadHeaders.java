// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import java.util.Optional;
import java.util.Set;

/**
 * The headers of an upload on which servers disagree.
 *
 * @param conditional whether the server is asked to refuse a name that is taken
 */
record UploadHeaders(boolean conditional, Checksum checksum) {
  private static final Set<String> BAD_HEADER =
      Set.of("InvalidArgument", "InvalidRequest", "BadRequest");

  /** MD5 is slow, but all servers know it, and Object Lock demands some checksum. */
  enum Checksum {
    CRC32,
    MD5,
    NONE
  }

  /** What to try after these have been refused; empty if no header can be the cause. */
  Optional<UploadHeaders> after(Requests.Refused refused) {
    if (!refused.isNotImplemented()
        && !refused.isAboutChecksum()
        && !BAD_HEADER.contains(refused.code)) {
      return Optional.empty();
    }
    boolean blamesCondition =
        conditional && refused.isNotImplemented() && !refused.isAboutChecksum();
    if (checksum != Checksum.MD5 && !blamesCondition) {
      return Optional.of(new UploadHeaders(conditional, Checksum.MD5));
    }
    return conditional ? Optional.of(new UploadHeaders(false, checksum)) : Optional.empty();
  }
}
