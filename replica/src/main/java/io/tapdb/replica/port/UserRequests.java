// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.identity.QualifiedName;
import java.io.IOException;
import java.util.Optional;

/** What the operator has asked about users without a connection, for when the node leads. */
public interface UserRequests {
  /** Nothing was asked. */
  UserRequests NONE = new UserRequests() {};

  /** The user that is created in {@code admin}, with the role {@code root}, if there is none. */
  record FirstUser(String name, String password) {
    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * A new password for a user.
   *
   * @param credentials the field of the user's document
   * @param asRoot whether the user is created if it is missing, gets the role {@code root}, and
   *     loses its own restrictions
   * @param askedMillis when it was asked for
   */
  record Reset(QualifiedName user, Doc credentials, boolean asRoot, long askedMillis) {}

  default Optional<FirstUser> firstUser() throws IOException {
    return Optional.empty();
  }

  /** The reset that waited when the node started. */
  default Optional<Reset> reset() throws IOException {
    return Optional.empty();
  }

  /** Forgets the reset, which is done with. */
  default void removeReset() throws IOException {}
}
