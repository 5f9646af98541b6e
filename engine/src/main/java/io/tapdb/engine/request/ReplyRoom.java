// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

/** What a client's connection can take at the moment; asked before a long reply is made. */
public interface ReplyRoom {
  ReplyRoom UNLIMITED = bytes -> true;

  /** Whether a reply of that size could be sent now. */
  boolean has(long bytes);

  /** Called when a request fails because there is no room for that many bytes. */
  default void refused(long bytes) {}
}
