// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.bson.types.ObjectId;

/**
 * Finds this node in a configuration by asking every host for its process id. Host names are not
 * sufficient, because one machine can have many.
 *
 * <p>Confined to the member's executor.
 */
final class SelfDiscovery {
  private static final long ANSWER_MILLIS = 2000;
  private static final long RETRY_MILLIS = 100;
  private static final int ROUNDS = 50;

  private final Peers peers;
  private final Workers workers;
  private final Executor loop;
  private final ObjectId processId;
  private final Set<HostPort> own = ConcurrentHashMap.newKeySet();

  /** Why the last question to a host had no answer. */
  private final Map<HostPort, String> unreached = new ConcurrentHashMap<>();

  private boolean sure = true;

  SelfDiscovery(Peers peers, Workers workers, Executor loop, ObjectId processId) {
    this.peers = peers;
    this.workers = workers;
    this.loop = loop;
    this.processId = processId;
  }

  /** Takes an address for this node's without asking it. */
  void assumeOwn(HostPort host) {
    own.add(host);
  }

  /** Whether this address is known to be this node's. */
  boolean isOwn(HostPort host) {
    return own.contains(host);
  }

  /**
   * Reports the index of this node in the configuration, or -1; retries hosts that cannot be
   * reached.
   */
  void find(SetConfig config, Consumer<Integer> result) {
    new Round(config, ROUNDS, result).begin();
  }

  /** Like {@link #find}, but without retries. */
  void findOnce(SetConfig config, Consumer<Integer> result) {
    new Round(config, 1, result).begin();
  }

  /** Whether every host answered the last search that did not find this node. */
  boolean isSure() {
    return sure;
  }

  /**
   * The listed hosts that may be this node, each with the reason why it has not answered; none if
   * this node knows an address of its own. On any thread.
   */
  List<String> doubts(SetConfig config) {
    List<String> doubts = new ArrayList<>();
    for (var member : config.members()) {
      String reason = unreached.get(member.host());
      if (reason != null && own.isEmpty()) {
        doubts.add(member.host() + " (" + reason + ")");
      }
    }
    return doubts;
  }

  private int place(SetConfig config) {
    for (int i = 0; i < config.members().size(); i++) {
      if (own.contains(config.members().get(i).host())) {
        return i;
      }
    }
    return -1;
  }

  /** One round over all hosts. A node that has just started may not be able to reach itself yet. */
  private final class Round {
    private final SetConfig config;
    private final int roundsLeft;
    private final Consumer<Integer> result;
    private int missing;
    private boolean unreachable;
    private boolean ended;

    Round(SetConfig config, int roundsLeft, Consumer<Integer> result) {
      this.config = config;
      this.roundsLeft = roundsLeft;
      this.result = result;
    }

    void begin() {
      int known = place(config);
      if (known >= 0) {
        result.accept(known);
        return;
      }
      List<HostPort> hosts = config.members().stream().map(member -> member.host()).toList();
      missing = hosts.size();
      hosts.forEach(this::ask);
    }

    private void ask(HostPort host) {
      Doc hello = new DocWriter().put("hello", 1).build();
      peers.call(
          host,
          hello,
          ANSWER_MILLIS,
          Peers.ReplyListener.of(
              reply -> loop.execute(() -> answered(host, isOurs(reply))),
              reason -> loop.execute(() -> failed(host, reason))));
    }

    private boolean isOurs(Doc reply) {
      Value version = reply.get("topologyVersion");
      return version.isDocument() && version.doc().get("processId").sameBytes(Value.of(processId));
    }

    private void answered(HostPort host, boolean ours) {
      unreached.remove(host);
      if (ours) {
        own.add(host);
      }
      oneLess();
    }

    private void failed(HostPort host, String reason) {
      unreached.put(host, reason);
      unreachable = true;
      oneLess();
    }

    private void oneLess() {
      missing--;
      if (ended) {
        return;
      }
      int found = place(config);
      if (found >= 0) {
        ended = true;
        result.accept(found);
      } else if (missing == 0) {
        ended = true;
        if (unreachable && roundsLeft > 1) {
          Round next = new Round(config, roundsLeft - 1, result);
          workers.schedule(RETRY_MILLIS, () -> loop.execute(next::begin));
        } else {
          sure = !unreachable;
          result.accept(-1);
        }
      }
    }
  }
}
