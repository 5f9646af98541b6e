// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.netty.handler.ssl.SslHandler;
import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** How a node protects its connections to other members. Its answers may change while it runs. */
public interface MemberSecurity {
  /** Neither TLS nor a login. */
  MemberSecurity NONE =
      new MemberSecurity() {
        @Override
        public Optional<SslHandler> tlsTo(HostPort member) {
          return Optional.empty();
        }

        @Override
        public Optional<Proof> proof(SSLSession session) {
          return Optional.empty();
        }

        @Override
        public boolean isLoginRequired() {
          return false;
        }
      };

  /** One login to another member. */
  @FunctionalInterface
  interface Proof {
    /**
     * The next command to send, or null when both ends have proved themselves. It may take tens of
     * milliseconds.
     *
     * @param reply to the previous command; null at the beginning
     * @throws io.tapdb.document.TapdbException if the login has failed
     */
    Doc next(Doc reply);
  }

  /** The handler that speaks TLS on a new connection to a member; empty for a plain one. */
  Optional<SslHandler> tlsTo(HostPort member);

  /**
   * Begins a login; empty if this node does not log in.
   *
   * @param session null without TLS
   */
  Optional<Proof> proof(SSLSession session);

  /** Whether connections between members are useless without a login, in both directions. */
  boolean isLoginRequired();
}
