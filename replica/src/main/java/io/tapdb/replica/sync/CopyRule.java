// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

/** What keeps damage from travelling by initial sync; tests replace it to see that it is needed. */
public interface CopyRule {
  CopyRule SOUND = () -> true;

  /** Whether files that have arrived are compared with the checksums in them. */
  boolean verifiesFiles();
}
