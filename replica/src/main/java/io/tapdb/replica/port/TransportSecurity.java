// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.DocWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/** The certificates and keys of the process that a node runs in. */
public interface TransportSecurity {
  /** A process that has none and needs none. */
  TransportSecurity NONE = () -> {};

  /**
   * Reads the files with certificates and keys again, if there are any, for connections that are
   * opened from now on.
   *
   * @throws IOException if one cannot be used; the old ones then stay in force
   */
  void rotate() throws IOException;

  /** Whether the node can log in to other members, or does not have to. */
  default boolean allowsOtherMembers() {
    return true;
  }

  /**
   * A certificate that the node needs: its own, or an issuer's.
   *
   * @param daysLeft whole days; negative once it has expired
   */
  record Expiry(String subject, Instant notAfter, long daysLeft) {}

  /** The certificate that expires first, if that is soon or past. */
  default Optional<Expiry> expiring() {
    return Optional.empty();
  }

  /** Writes its fields of {@code serverStatus.security}. */
  default void status(DocWriter into) {}

  /** Writes the number of connections that were accepted with each version of TLS. */
  default void versions(DocWriter into) {}
}
