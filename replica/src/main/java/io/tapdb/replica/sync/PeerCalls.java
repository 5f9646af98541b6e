// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.peer.Peers;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Calls other members and delivers the answers on one executor. */
public final class PeerCalls {
  /**
   * Why a call failed.
   *
   * @param code the error code of the reply, 0 if there was no reply
   */
  public record Failure(int code, String reason) {}

  private final Peers peers;
  private final Executor loop;

  public PeerCalls(Peers peers, Executor loop) {
    this.peers = peers;
    this.loop = loop;
  }

  /** Sends a command; exactly one of the two callbacks is called. */
  public void ask(
      HostPort to,
      Doc command,
      long timeoutMillis,
      Consumer<Doc> replied,
      Consumer<Failure> failed) {
    peers.call(
        to,
        command,
        timeoutMillis,
        new Peers.ReplyListener() {
          @Override
          public void replied(Doc reply) {
            if (Numbers.toDouble(reply.get("ok")) == 1) {
              loop.execute(() -> replied.accept(reply));
            } else {
              loop.execute(() -> failed.accept(refusal(reply)));
            }
          }

          @Override
          public void failed(String reason) {
            loop.execute(() -> failed.accept(new Failure(0, reason)));
          }
        });
  }

  private static Failure refusal(Doc reply) {
    return new Failure(
        reply.get("code").isNumber() ? (int) Numbers.toLong(reply.get("code")) : 0,
        reply.get("errmsg").isString() ? reply.get("errmsg").string() : reply.toString());
  }
}
