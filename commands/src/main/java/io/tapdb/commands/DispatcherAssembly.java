// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import io.tapdb.commands.dispatch.Acknowledgement;
import io.tapdb.commands.dispatch.Admission;
import io.tapdb.commands.dispatch.AdmissionStep;
import io.tapdb.commands.dispatch.AuthorizationStep;
import io.tapdb.commands.dispatch.ClusterTimeStep;
import io.tapdb.commands.dispatch.ClusterTimeWaitStep;
import io.tapdb.commands.dispatch.CommandDispatcher;
import io.tapdb.commands.dispatch.CommandTable;
import io.tapdb.commands.dispatch.FailPointStep;
import io.tapdb.commands.dispatch.FieldsStep;
import io.tapdb.commands.dispatch.HelpStep;
import io.tapdb.commands.dispatch.InlineExecutionPolicy;
import io.tapdb.commands.dispatch.LinearizableStep;
import io.tapdb.commands.dispatch.LocalhostException;
import io.tapdb.commands.dispatch.LookupStep;
import io.tapdb.commands.dispatch.MirrorStep;
import io.tapdb.commands.dispatch.PlacementStep;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.commands.dispatch.ReplayDispatcher;
import io.tapdb.commands.dispatch.ReplyTimes;
import io.tapdb.commands.dispatch.RequestEnd;
import io.tapdb.commands.dispatch.RequestQueue;
import io.tapdb.commands.dispatch.RunStep;
import io.tapdb.commands.dispatch.SearchLagStep;
import io.tapdb.commands.dispatch.SessionStep;
import io.tapdb.commands.dispatch.Step;
import io.tapdb.commands.dispatch.Steps;
import io.tapdb.commands.dispatch.StreamArrival;
import io.tapdb.commands.dispatch.TicketStep;
import io.tapdb.commands.dispatch.TransactionStep;
import io.tapdb.commands.document.JobStep;
import io.tapdb.commands.forward.ForwardingStep;
import io.tapdb.replica.node.NodeContext;
import java.util.ArrayList;
import java.util.List;

/** Puts the dispatcher of a node together, with the steps that requests take. */
public final class DispatcherAssembly {
  private DispatcherAssembly() {}

  /**
   * The dispatcher of a node.
   *
   * @param commands made by {@link Commands#table} for the same node
   */
  public static CommandDispatcher of(NodeContext node, CommandTable commands) {
    Admission admission = new Admission(node.member());
    RequestQueue queue = new RequestQueue(node.workers());
    ReplyTimes times =
        new ReplyTimes(node.clusterClock(), node.data(), node.member(), node.concerns().reads());
    RequestEnd end =
        new RequestEnd(
            commands,
            node.operations(),
            node.counters(),
            node.requestHooks().slow(),
            node.requestHooks().queryStats(),
            admission,
            times,
            node.requestHooks().audit(),
            node.access().isEnforced(),
            node.process()::zone,
            node.bugs(),
            node.workers().admission());
    Steps steps = new Steps(steps(node, commands, queue), node.bugs());
    return new CommandDispatcher(
        node.limits(),
        node.operations(),
        node.counters(),
        new StreamArrival(node.data(), node.member()),
        queue,
        steps,
        end);
  }

  /** The dispatcher for the commands that {@code applyOps} replays. */
  static ReplayDispatcher forReplay(NodeContext node, CommandTable commands) {
    return new ReplayDispatcher(
        new LookupStep(commands, node.counters()),
        lastSteps(node),
        node.requestHooks().audit(),
        node.clock(),
        node.log(),
        node.bugs());
  }

  /** The steps in their order. Those that only a set needs are left out on a standalone node. */
  private static List<Step> steps(NodeContext node, CommandTable commands, RequestQueue queue) {
    boolean inSet = node.member().isInSet();
    List<Step> steps = new ArrayList<>();
    steps.add(new LookupStep(commands, node.counters()));
    steps.add(
        new AuthorizationStep(
            node.access(),
            new LocalhostException(node.access(), node.member(), node.parameters()),
            node.requestHooks().audit()));
    steps.add(new FieldsStep(inSet));
    steps.add(new SessionStep(node.sessions(), node.transactions(), inSet));
    if (inSet) {
      steps.add(new ClusterTimeStep(node.clusterClock(), node.data(), node.parameters()));
      steps.add(new LinearizableStep(node.concerns(), node.data(), node.member()));
    }
    steps.add(new HelpStep());
    steps.add(new FailPointStep(node.failPoints(), node.operations(), node.workers()));
    if (inSet) {
      steps.add(new MirrorStep(node.requestHooks().mirror()));
      steps.add(
          new ClusterTimeWaitStep(
              node.data(),
              node.member(),
              node.clusterClock(),
              node.concerns().reads(),
              node.watching()));
      steps.add(new TransactionStep(node.levels(), node.member()));
      steps.add(new TicketStep(node.requestHooks().flow()));
    }
    steps.add(
        new SearchLagStep(
            () -> node.engine().search().summary(),
            () -> node.parameters().flow.get().enabled(),
            node.workers()));
    steps.add(
        new PlacementStep(queue, new InlineExecutionPolicy(node.workers(), node.clock()::nanos)));
    steps.addAll(lastSteps(node));
    return steps;
  }

  /** The steps of a request that is on its thread, and of each command that it replays. */
  private static List<Step> lastSteps(NodeContext node) {
    List<Step> steps = new ArrayList<>();
    steps.add(new AdmissionStep(new Admission(node.member())));
    if (node.member().isInSet()) {
      steps.add(new ForwardingStep(node.member(), node.peers(), node.workers(), node.random()));
    }
    steps.add(
        new JobStep(
            node.data(),
            node.levels(),
            new QueryOptions(node.limits(), node.parameters(), node.concerns().reads()),
            new Acknowledgement(node.member(), node.concerns(), node.data().waiters())));
    steps.add(new RunStep(node.data(), node.process(), node.failPoints()));
    return steps;
  }
}
