// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;
import io.tapdb.proto.silence.Silence;
import io.tapdb.replica.peer.Line;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures the line from one node by the bytes of messages, as gRPC reads them. Pings do not count:
 * they show that a connection lives, not that a transfer moves. Thread-safe.
 */
final class LineMeter {
  /** What happened this long ago has about a third of its weight. */
  private static final double MEMORY_NANOS = 5e9;

  private static final double NANOS_PER_SECOND = 1e9;
  private static final int TRIPS = 8;

  private final LongSupplier nanos;
  private final Silence silence;
  private final Silence receipts;
  private final long[] trips = new long[TRIPS];
  private long tripCount;
  private long bytesIn;
  private long bytesOut;
  private long bytesSaved;
  private int messagesUnderWay;
  private long agedNanos;
  private double recentBytes;
  private double busy;

  LineMeter(LongSupplier nanos) {
    this.nanos = nanos;
    this.silence = new Silence(nanos);
    this.receipts = new Silence(nanos);
    this.agedNanos = nanos.getAsLong();
  }

  /** Since bytes of a call or stream have last arrived, also of a cancelled one. */
  Silence silence() {
    return silence;
  }

  /** Since the node has last said that a long request arrives. */
  Silence receipts() {
    return receipts;
  }

  /** Notes the time of an exchange that has cost the other end next to nothing. */
  synchronized void roundTrip(long tookNanos) {
    trips[(int) (tripCount++ % TRIPS)] = tookNanos;
  }

  synchronized void saved(long bytes) {
    bytesSaved += bytes;
  }

  synchronized Optional<Line> line() {
    age();
    long rate = Math.round(recentBytes * NANOS_PER_SECOND / MEMORY_NANOS);
    return Arrays.stream(trips, 0, (int) Math.min(TRIPS, tripCount))
        .boxed()
        .min(Long::compare)
        .map(trip -> new Line(trip, rate, busy, bytesIn, bytesOut, bytesSaved));
  }

  private void age() {
    long now = nanos.getAsLong();
    double kept = Math.exp((agedNanos - now) / MEMORY_NANOS);
    agedNanos = now;
    recentBytes *= kept;
    busy = busy * kept + (messagesUnderWay > 0 ? 1 - kept : 0);
  }

  /** Follows one call or stream. */
  final class Tracer extends ClientStreamTracer {
    private final Runnable arriving;
    private volatile boolean hasBegun;
    private boolean isUnderWay;

    /**
     * A tracer that has seen nothing.
     *
     * @param arriving runs on the event loop, for each piece of a message
     */
    Tracer(Runnable arriving) {
      this.arriving = arriving;
    }

    /** Whether the other end has begun to answer. */
    boolean hasBegun() {
      return hasBegun;
    }

    /** What adds it to a call. */
    Factory factory() {
      return new Factory() {
        @Override
        public ClientStreamTracer newClientStreamTracer(StreamInfo info, Metadata headers) {
          return Tracer.this;
        }
      };
    }

    @Override
    public void inboundHeaders() {
      hasBegun = true;
    }

    @Override
    public void inboundMessage(int number) {
      underWay(true);
    }

    @Override
    public void inboundWireSize(long bytes) {
      synchronized (LineMeter.this) {
        age();
        bytesIn += bytes;
        recentBytes += bytes;
      }
      silence.moved();
      arriving.run();
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long plainBytes) {
      underWay(false);
    }

    @Override
    public void outboundWireSize(long bytes) {
      synchronized (LineMeter.this) {
        bytesOut += bytes;
      }
    }

    @Override
    public void streamClosed(Status status) {
      underWay(false);
    }

    private void underWay(boolean now) {
      synchronized (LineMeter.this) {
        if (isUnderWay != now) {
          age();
          isUnderWay = now;
          messagesUnderWay += now ? 1 : -1;
        }
      }
    }
  }
}
