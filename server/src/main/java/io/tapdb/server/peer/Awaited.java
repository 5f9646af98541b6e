// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.peer.Peers;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** What a call shares with its caller while the reply arrives: see {@link Peers.ReplyListener}. */
record Awaited(Consumer<Doc> begun, BooleanSupplier isWanted, LongPredicate isCharged) {
  /** For a caller that only waits for the end. */
  static final Awaited WHOLE = new Awaited(preface -> {}, () -> true, bytes -> false);

  static Awaited by(Peers.ReplyListener listener) {
    return new Awaited(listener::begun, listener::isWanted, listener::isCharged);
  }
}
