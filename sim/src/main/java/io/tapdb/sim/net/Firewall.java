// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.net;

import io.tapdb.sim.time.ProcessRun;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Faults that go by who has opened a connection, whereas a partition goes by who sends a message.
 * As in the product, the calls and streams of one process to another share a connection.
 */
public final class Firewall {
  private final SimNetwork network;
  private final List<Rule> rules = new ArrayList<>();

  /** What happens to a connection. */
  enum Verdict {
    PASS,
    DROP,
    RESET
  }

  /** How a port is closed. */
  public enum Mode {
    DROP(Verdict.DROP, false),
    RESET(Verdict.RESET, false),
    /** An open connection lasts until something else breaks it. */
    DROP_NEW(Verdict.DROP, true),
    RESET_NEW(Verdict.RESET, true);

    private final Verdict verdict;
    private final boolean sparesOpen;

    Mode(Verdict verdict, boolean sparesOpen) {
      this.verdict = verdict;
      this.sparesOpen = sparesOpen;
    }

    /** Most spare no connection, since the others often have no effect. */
    public static Mode draw(RandomGenerator random) {
      return List.of(DROP, DROP, RESET, RESET, DROP_NEW, RESET_NEW).get(random.nextInt(6));
    }
  }

  /** Keeps one host from connecting to another. */
  public final class Rule {
    private final int from;
    private final int to;
    private final Verdict verdict;

    /** The processes whose connection is spared; null if there is none. */
    private ProcessRun caller;

    private ProcessRun listener;

    private Rule(int from, int to, Verdict verdict) {
      this.from = from;
      this.to = to;
      this.verdict = verdict;
    }

    private boolean spares(ProcessRun run) {
      return run == caller && listener != null && listener == network.endpoint(to).listener();
    }

    /** Ends this rule; others for the same hosts stay. */
    public void remove() {
      if (rules.remove(this)) {
        network.resume(from, to);
      }
    }
  }

  Firewall(SimNetwork network) {
    this.network = network;
  }

  /** Closes the port of a host for another one. It can still connect to that one. */
  public Rule close(int from, int to, Mode mode) {
    Rule rule = new Rule(from, to, mode.verdict);
    rules.add(rule);
    if (mode.sparesOpen) {
      rule.caller = network.endpoint(from).listener();
      rule.listener = network.endpoint(to).listener();
    } else {
      network.after(
          mode.verdict == Verdict.DROP ? network.links().timeout() : 0,
          () -> {
            if (rules.contains(rule)) {
              network.breakConnection(from, to);
            }
          });
    }
    return rule;
  }

  void removeAll() {
    List.copyOf(rules).forEach(Rule::remove);
  }

  /** The connection that one host has opened to another has ended. */
  void broken(int from, int to) {
    for (Rule rule : rules) {
      if (rule.from == from && rule.to == to) {
        rule.listener = null;
      }
    }
  }

  /** The verdict on the connection of a process, which is opened if there is none. */
  Verdict on(ProcessRun caller, int to) {
    for (Rule rule : rules) {
      if (rule.from == caller.owner() && rule.to == to && !rule.spares(caller)) {
        return rule.verdict;
      }
    }
    return Verdict.PASS;
  }

  /** The verdict on a further connection. */
  Verdict onNew(int from, int to) {
    return rules.stream()
        .filter(rule -> rule.from == from && rule.to == to)
        .map(rule -> rule.verdict)
        .findFirst()
        .orElse(Verdict.PASS);
  }
}
