// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.Reservation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.MemoryShares;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodeMemory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Shares the account {@code connections} among the sockets of both protocols. Thread-safe.
 *
 * <ul>
 *   <li>A long reply to a client that has others unread has to fit into two thirds of the account.
 *       The rest is for clients that have read theirs. If a reply does not fit, connections that
 *       have stopped reading are closed for it; if that is not enough, an error replaces it.
 *   <li>Long messages arrive in half of the account, and wait in turn for it. Those that have
 *       waited for seconds may use two thirds.
 *   <li>What cannot be refused overdraws the account: short replies, replies to writes, and bytes
 *       that have already arrived. Beyond {@link #OVERDRAFT_BYTES}, connections that have stopped
 *       reading are closed, or else the one that holds most: its client then knows no outcome
 *       rather than a wrong one.
 * </ul>
 *
 * <p>No reply is free, whether it is the first of its call or of its connection. So a thousand
 * calls or a thousand connections together hold no more than the limit and the overdraft, apart
 * from twice {@link ConnectionMemory#STEP_BYTES} in each direction of a connection, and what waits
 * for its turn on the event loop ({@link WriteMeter}).
 */
public final class ConnectionAccount {
  static final long OVERDRAFT_BYTES = 64L << 20;

  private static final int LOG_CLOSED = 7310084;

  /** A message of up to this fraction of the account need not wait behind longer ones. */
  private static final int PASSING_SHARE = 32;

  private final NodeMemory memory;
  private final MemoryAccount account;
  private final NodeLog log;
  private final LongSupplier nanos;
  private final Set<ConnectionMemory> holders = ConcurrentHashMap.newKeySet();
  private final Set<Arrival> waiting = new LinkedHashSet<>();
  private final Set<Arrival> admitted = new HashSet<>();
  private long admittedBytes;

  /**
   * The account of a node.
   *
   * @param nanos a monotonic clock
   */
  public ConnectionAccount(NodeMemory memory, NodeLog log, LongSupplier nanos) {
    this.memory = memory;
    this.account = memory.connections();
    this.log = log;
    this.nanos = nanos;
  }

  /** An account for a port without a node. */
  static ConnectionAccount unlimited() {
    NodeMemory memory = NodeMemory.of(MemoryShares.ofHeap(Long.MAX_VALUE / 8));
    return new ConnectionAccount(memory, event -> {}, System::nanoTime);
  }

  long nanos() {
    return nanos.getAsLong();
  }

  Reservation open() {
    return account.open();
  }

  void add(ConnectionMemory holder) {
    holders.add(holder);
  }

  void forget(ConnectionMemory holder) {
    holders.remove(holder);
  }

  MemoryAccount reserve() {
    return memory.reserve();
  }

  /** The most that one message is charged, so that it always fits when it is alone. */
  long maxMessageBytes() {
    return account.limit() / 8 * 5;
  }

  private long backlogLimit() {
    return account.limit() / 3 * 2;
  }

  boolean isTight() {
    return account.used() > backlogLimit();
  }

  /** Charges a reply if there is room or room can be made. */
  synchronized boolean tryChargeReply(ConnectionMemory client, long bytes) {
    if (!makeRoomForReply(client, bytes)) {
      return false;
    }
    if (client.hasBacklog()) {
      return client.reservation().tryGrow(bytes);
    }
    // a client that reads is served even if queries and cursors have taken all that clients have
    boolean fits = overdraft() + bytes <= 0;
    if (fits) {
      client.reservation().growAnyway(bytes);
    }
    return fits;
  }

  boolean makeRoomForReply(ConnectionMemory client, long bytes) {
    return makeRoom(bytes, client.hasBacklog() ? backlogLimit() : account.limit(), client);
  }

  /** Whether the bytes fit below the ceiling. For a client that reads, others may be closed. */
  private boolean makeRoom(long bytes, long ceiling, ConnectionMemory client) {
    long missing = account.used() + bytes - ceiling;
    return missing <= 0 || (!client.isStalled() && closeStalled(missing));
  }

  private synchronized boolean closeStalled(long bytes) {
    return closeLargest(bytes, ConnectionMemory::isStalled, "reads no replies");
  }

  private long overdraft() {
    return account.used() - account.limit() - OVERDRAFT_BYTES;
  }

  /** Called after bytes were charged whatever the limit. */
  void limitOverdraft() {
    if (overdraft() > 0) {
      synchronized (this) {
        long excess = overdraft();
        if (!closeStalled(excess)) {
          closeLargest(excess, any -> true, "holds most");
        }
        holders.stream().filter(ConnectionMemory::isClosing).forEach(ConnectionMemory::closeAtOnce);
      }
    }
  }

  /**
   * Closes as few connections as give back that many bytes, together with those that are closing
   * already. If all would not be enough, it closes none and returns false.
   */
  private boolean closeLargest(long bytes, Predicate<ConnectionMemory> among, String reason) {
    record Candidate(ConnectionMemory holder, long bytes) {}
    List<Candidate> candidates = new ArrayList<>();
    long missing = bytes;
    for (ConnectionMemory each : holders) {
      long held = each.bytes();
      if (each.isClosing()) {
        missing -= held;
      } else if (held > 0 && among.test(each)) {
        candidates.add(new Candidate(each, held));
      }
    }
    if (candidates.stream().mapToLong(Candidate::bytes).sum() < missing) {
      return false;
    }
    candidates.sort(Comparator.comparingLong(Candidate::bytes));
    while (missing > 0) {
      Candidate largest = candidates.removeLast();
      evict(largest.holder(), reason);
      missing -= largest.bytes();
    }
    return true;
  }

  private void evict(ConnectionMemory holder, String reason) {
    log.warn(
        NodeLog.Component.NETWORK,
        LOG_CLOSED,
        "A connection was closed because others need its memory",
        new DocWriter()
            .put("remote", holder.remote())
            .put("reason", "it " + reason)
            .put("bytes", holder.bytes())
            .put("limit", account.limit()));
    holder.evict();
  }

  /** Charges a message, or queues it; false if it has to wait for {@link Arrival#admit}. */
  synchronized boolean begin(Arrival message) {
    if (tryAdmit(message, waiting.isEmpty())) {
      return true;
    }
    waiting.add(message);
    return false;
  }

  private boolean tryAdmit(Arrival message, boolean isNext) {
    long bytes = message.bytes();
    boolean passes = mayPass(message);
    // waiting messages hold what HTTP/2 let them send, so one of them must always get on
    if (isNext && (passes ? admitted.isEmpty() : admitted.stream().allMatch(this::mayPass))) {
      admitAnyway(message);
      return true;
    }
    boolean fits =
        passes
            ? admittedBytes + bytes <= backlogLimit()
            : isNext && fitsBesideOthers(message) && account.used() + bytes <= backlogLimit();
    if (!fits || !message.connection().reservation().tryGrow(bytes)) {
      return false;
    }
    noteAdmitted(message);
    return true;
  }

  private boolean mayPass(Arrival message) {
    return message.bytes() <= account.limit() / PASSING_SHARE;
  }

  private boolean fitsBesideOthers(Arrival message) {
    long share = message.isOverdue() ? backlogLimit() : account.limit() / 2;
    return admittedBytes + message.bytes() <= share;
  }

  synchronized void admitAnyway(Arrival message) {
    noteAdmitted(message);
    message.connection().overdraw(message.bytes());
  }

  private void noteAdmitted(Arrival message) {
    admitted.add(message);
    admittedBytes += message.bytes();
  }

  /** Releases a message, waiting or admitted. */
  synchronized void end(Arrival message) {
    if (admitted.remove(message)) {
      admittedBytes -= message.bytes();
      message.connection().reservation().shrink(message.bytes());
    }
    waiting.remove(message);
    admitWaiting();
  }

  private void admitWaiting() {
    boolean isNext = true;
    for (Iterator<Arrival> queue = waiting.iterator(); queue.hasNext(); ) {
      Arrival message = queue.next();
      if (tryAdmit(message, isNext)) {
        queue.remove();
        message.admit();
      } else {
        isNext = false;
      }
    }
  }

  /** Called regularly by a waiting message; the first closes connections that are in its way. */
  synchronized void press(Arrival message) {
    if (waiting.isEmpty() || waiting.iterator().next() != message) {
      return;
    }
    for (Arrival other : admitted) {
      if (other.isStalled() && !other.connection().isClosing()) {
        evict(other.connection(), "does not send the rest of a message");
      }
    }
    if (fitsBesideOthers(message)) {
      makeRoom(message.bytes(), backlogLimit(), message.connection());
    }
    admitWaiting();
  }
}
