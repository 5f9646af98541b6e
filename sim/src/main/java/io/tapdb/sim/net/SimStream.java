// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.document.bson.Doc;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayDeque;
import java.util.Deque;

/** A stream between two places: in each direction messages arrive in order, or it breaks. */
final class SimStream {
  private static final long CONNECT_MICROS = 10_000_000;
  private static final long NOTICE_MICROS = 200_000;
  private static final byte[] GOODBYE = new byte[0];

  private final SimNetwork network;
  private final Doc opening;
  private final End opener;
  private final End acceptor;

  SimStream(SimNetwork network, ProcessRun from, int to, Doc opening) {
    this.network = network;
    this.opening = opening;
    this.opener = new End(from.owner());
    this.acceptor = new End(to);
    opener.run = from;
  }

  /** One end, with the messages sent to it that were not delivered yet. */
  private final class End implements PeerStream {
    private final int place;
    private final Deque<byte[]> coming = new ArrayDeque<>();
    private ProcessRun run;
    private StreamListener listener;
    private long newestArrival;
    private long noticedMicros;
    private int arrived;
    private boolean over;

    End(int place) {
      this.place = place;
    }

    private End other() {
      return this == opener ? acceptor : opener;
    }

    @Override
    public void send(byte[] message) {
      if (!over) {
        other().expect(message);
        if (network.links().breaks()) {
          breakOff("the connection broke");
        }
      }
    }

    @Override
    public void close() {
      if (!over) {
        over = true;
        other().expect(GOODBYE);
      }
    }

    private void expect(byte[] message) {
      network
          .line(other().place, place)
          .carry(
              new SimLine.Transfer(
                  message.length, () -> !gone(), this::moving, () -> crossed(message)));
    }

    private void moving() {
      if (run != null && network.timeline().now() - noticedMicros >= NOTICE_MICROS) {
        noticedMicros = network.timeline().now();
        network.timeline().after(0, run, this::notice);
      }
    }

    private void notice() {
      if (isOpen() && coming.isEmpty()) {
        listener.arriving();
      }
    }

    private boolean isOpen() {
      return !over
          && verdict() == Firewall.Verdict.PASS
          && listener != null
          && !network.links().isCut(other().place, place);
    }

    private void crossed(byte[] message) {
      coming.add(message);
      if (run == null) {
        arrived++;
        return;
      }
      long now = network.timeline().now();
      newestArrival =
          Math.max(newestArrival + 1, now + network.links().delayInRow(other().place, place));
      network.timeline().after(newestArrival - now, run, this::arrive);
    }

    private void arrive() {
      arrived++;
      hear();
    }

    /** Delivers what has arrived; if the link is partitioned, only after the partition. */
    private void hear() {
      while (isOpen() && arrived > 0 && network.links().fits(coming.element())) {
        arrived--;
        byte[] message = coming.remove();
        if (message == GOODBYE) {
          end("the other side closed the stream");
        } else {
          listener.message(message);
        }
      }
    }

    private void end(String reason) {
      if (!over) {
        over = true;
        if (listener != null) {
          listener.ended(reason);
        }
      }
    }

    private void endLater(long micros, String reason) {
      if (run != null) {
        network.timeline().after(micros, run, () -> end(reason));
      }
    }

    private boolean gone() {
      return over || (run != null && run.ended());
    }
  }

  /** Connects to the other side; returns the near end. */
  PeerStream begin(StreamListener listener) {
    opener.listener = listener;
    network.after(network.delay(opener.place, acceptor.place), this::connect);
    network.timeline().after(CONNECT_MICROS, opener.run, this::giveUp);
    return opener;
  }

  private void giveUp() {
    if (acceptor.run == null) {
      acceptor.over = true;
      opener.end("no connection in time");
    }
  }

  private Firewall.Verdict verdict() {
    return network.firewall().on(opener.run, acceptor.place);
  }

  private void connect() {
    Endpoint endpoint = network.endpoint(acceptor.place);
    boolean silent =
        !endpoint.powered()
            || verdict() == Firewall.Verdict.DROP
            || network.links().isCut(opener.place, acceptor.place)
            || network.links().isCut(acceptor.place, opener.place);
    if (silent || opener.gone()) {
      return;
    }
    ProcessRun run = endpoint.listener();
    if (run == null || verdict() == Firewall.Verdict.RESET) {
      acceptor.over = true;
      opener.endLater(network.delay(acceptor.place, opener.place), "connection refused");
      return;
    }
    acceptor.run = run;
    network.met(opener.run, run);
    network.timeline().after(0, run, () -> logIn(endpoint));
  }

  private void logIn(Endpoint endpoint) {
    network
        .logins()
        .use(
            opener.run,
            acceptor.place,
            null,
            any -> accept(endpoint),
            () -> breakOff("the login failed"));
  }

  private void accept(Endpoint endpoint) {
    if (acceptor.over) {
      return;
    }
    acceptor.listener = endpoint.streams().opened(opening, acceptor);
    acceptor.hear();
  }

  private long news(End from, End to) {
    return network.links().delayInRow(from.place, to.place);
  }

  /** Both ends are notified, sooner or later, that the stream broke. */
  void breakOff(String reason) {
    opener.endLater(news(acceptor, opener), reason);
    acceptor.endLater(news(opener, acceptor), reason);
  }

  /** The process of one end has ended, and the other end is notified. */
  void ended(ProcessRun run) {
    if (acceptor.run == run) {
      opener.endLater(news(acceptor, opener), "the other side is gone");
    } else if (opener.run == run) {
      acceptor.endLater(news(opener, acceptor), "the other side is gone");
    }
  }

  /** Delivers what a partition has held up. */
  void resume() {
    resume(opener);
    resume(acceptor);
  }

  private void resume(End end) {
    if (end.run != null && end.arrived > 0) {
      network.timeline().after(news(end.other(), end), end.run, end::hear);
    }
  }

  boolean concerns(ProcessRun run) {
    return opener.run == run || acceptor.run == run;
  }

  boolean isFrom(int place, int toPlace) {
    return opener.place == place && acceptor.place == toPlace;
  }

  boolean isForgotten() {
    return opener.gone() && acceptor.gone();
  }
}
