// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import java.io.IOException;

/** Thrown when one of a member's small files cannot be read; the message says what to do. */
public final class MemberFileDamagedException extends IOException {
  private static final long serialVersionUID = 1L;

  MemberFileDamagedException(String file) {
    super(
        "the file "
            + file
            + " is damaged, and so is its twin; a member without its vote or configuration must not continue:"
            + " remove its data directory and let it copy the data from another member, or restore a"
            + " backup");
  }
}
