// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.ClientStreamTracer;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.peer.Peers;
import java.util.function.Consumer;

/** Carries the {@link Peers#PREFACE} of a reply in its headers, which arrive before its message. */
final class Preface {
  private static final Metadata.Key<byte[]> HEADER =
      Metadata.Key.of("tapdb-preface-bin", Metadata.BINARY_BYTE_MARSHALLER);
  private static final Context.Key<Preface> KEY = Context.key("preface");

  /** All headers together may have 8 KiB. */
  private static final int MAX_BYTES = 2 << 10;

  private static final int NESTING = 20;

  private byte[] bytes;

  private Preface() {}

  /** That of the call that is being served. */
  static Preface current() {
    Preface preface = KEY.get();
    return preface == null ? new Preface() : preface;
  }

  /** Takes it from the reply that this thread is about to send. */
  void takeFrom(Doc reply) {
    Value preface = reply.get(Peers.PREFACE);
    if (preface.isDocument() && preface.doc().length() <= MAX_BYTES) {
      bytes = preface.doc().toByteArray();
    }
  }

  /** Gives each incoming call a place for one. */
  static final class Sending implements ServerInterceptor {
    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
        ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
      Preface preface = new Preface();
      ServerCall<A, B> prefaced =
          new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendHeaders(Metadata sent) {
              if (preface.bytes != null) {
                sent.put(HEADER, preface.bytes);
              }
              super.sendHeaders(sent);
            }
          };
      return Contexts.interceptCall(
          Context.current().withValue(KEY, preface), prefaced, headers, next);
    }
  }

  /** Hands over that of an outgoing call, on the event loop. */
  static final class Receiving extends ClientStreamTracer.Factory {
    private final Consumer<Doc> begun;

    Receiving(Consumer<Doc> begun) {
      this.begun = begun;
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
        ClientStreamTracer.StreamInfo info, Metadata sent) {
      return new ClientStreamTracer() {
        @Override
        public void inboundHeaders(Metadata headers) {
          byte[] bytes = headers.get(HEADER);
          if (bytes != null && BsonCheck.problem(bytes, 0, bytes.length, NESTING) == null) {
            begun.accept(new Doc(bytes));
          }
        }
      };
    }
  }
}
