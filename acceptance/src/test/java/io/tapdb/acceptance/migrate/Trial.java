// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.migrate.History.Step;
import io.tapdb.harness.migrate.Move;
import io.tapdb.harness.node.ToolProcess;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Seeds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The move of one seed, in and back, as an operator makes it while an application writes. It knows
 * the tool only by its exit codes and events, and the data only by {@link Contents}.
 */
final class Trial implements AutoCloseable {
  private static final int STEPS = 60;

  private final Values values;
  private final Set<Oddity> oddities;
  private final History history;
  private final Deployment old;
  private final Way in;
  private final Way back;
  private final String rate;
  private final List<ToolProcess> tools = new ArrayList<>();
  private final List<String> outcomes = new ArrayList<>();
  private Sabotage sabotage;
  private Way sabotaged;
  private int tried;
  private int taken;

  private record Way(String name, Deployment origin, Deployment target) {}

  /** A broken promise of the tool. */
  static final class Finding extends RuntimeException {
    private static final long serialVersionUID = 1;

    Finding(String what, List<String> evidence) {
      super(what + "\n  " + String.join("\n  ", evidence));
    }
  }

  /** A trial between two empty deployments, each of one member. */
  Trial(long seed, Deployment old, Deployment tapdb) {
    RandomGenerator random = Seeds.random(seed);
    oddities = Oddity.draw(random);
    values = new Values(random, oddities);
    history = new History(values);
    this.old = old;
    in = new Way("in", old, tapdb);
    back = new Way("back", tapdb, old);
    rate = values.has(Oddity.LARGE_DOCUMENTS) ? "--max-rate=12" : "--max-rate=1";
  }

  /** Makes the moves; a {@link Finding} or a failure of {@link Move} ends them. */
  void run() throws IOException, InterruptedException {
    fill();
    restartOneIn(1);
    ToolProcess run = start(in, "run", rate);
    follow(in, run);
    if (isSabotageNoticed(in)) {
      return;
    }
    ToolProcess reverse;
    if (values.has(Oddity.REVERSED_AT_ONCE)) {
      reverse = startFinish(in, run, "--reverse");
      Move.awaitEvent(reverse, "finished");
      requireNone(in, "finish", Contents.differencesOfDocuments(in.origin, in.target));
    } else {
      finish(in, run);
      reverse = start(in, "finish", "--reverse");
    }
    // without access control, the old cluster begins to follow at the first write
    Move.awaitEvent(reverse, "finished");
    history.switchOver();
    back.origin.run("{insert: 'switched', documents: [{_id: 1}]}");
    follow(back, reverse);
    if (!isSabotageNoticed(back)) {
      finish(back, reverse);
      assertThat(taken).as("the steps that were taken").isPositive();
    }
  }

  private void fill() {
    history.beginning().forEach(step -> step.runOn(old.client()));
    if (values.has(Oddity.PLANTED)) {
      Specimen victim = new Specimen("shop", "still", history.anyKind(), values);
      Sabotage.preparation(victim).forEach(step -> step.runOn(old.client()));
      sabotage = Sabotage.draw(victim);
      sabotaged = values.among(List.of(in, back));
    }
  }

  /** Changes the origin during the copy and after it. */
  private void follow(Way way, ToolProcess follower) throws IOException, InterruptedException {
    int steps = values.has(Oddity.LATE_CHANGES) ? 0 : STEPS;
    Move.awaitEvent(follower, "progress");
    play(way, steps, 40, follower);
    restartOneIn(3);
    awaitFollowing(way, follower);
    play(way, steps / 2, 5, follower);
    if (values.has(Oddity.VERIFIED)) {
      Move.awaitExit(start(way, "verify"), 0);
      requireNone(way, "verify", Contents.differencesOfDocuments(way.origin, way.target));
    }
  }

  /** The output of {@code finish --reverse} begins with the phases of the way in. */
  private void awaitFollowing(Way way, ToolProcess follower) {
    Move.await(
        follower,
        "the phase following",
        () ->
            follower.lines().stream()
                .dropWhile(line -> way.equals(back) && !line.contains("\"uri\""))
                .anyMatch(line -> line.contains("\"following\"")));
  }

  /** Plants the difference if it is for this way, and returns whether that has ended the move. */
  private boolean isSabotageNoticed(Way way) throws IOException, InterruptedException {
    if (!way.equals(sabotaged)) {
      return false;
    }
    if (!sabotage.step().runOn(way.target.client())) {
      throw new Finding("the target refuses " + sabotage.name(), sabotage.step().commands());
    }
    String planted = sabotage.name() + " (" + sabotage.victim().kind() + ")";
    ToolProcess finish = startFinish(way, null);
    Move.await(finish, "the end", finish::hasSaidAll);
    if (finish.exitCode() == 0) {
      requireNone(way, "finish with " + planted, Contents.differences(way.origin, way.target));
      if (!sabotage.mayBeMended()) {
        throw new Finding("finish has passed over " + planted, finish.lines());
      }
    } else if (finish.exitCode() != 1
        || Move.events(finish, "difference").isEmpty()
        || !Move.events(finish, "difference").stream()
            .allMatch(named -> sabotage.victim().namespace().equals(named.get("ns")))) {
      throw new Finding("finish does not name just " + planted, finish.lines());
    }
    outcomes.add(way.name + ": " + planted + (finish.exitCode() == 0 ? " mended" : " named"));
    return true;
  }

  private void finish(Way way, ToolProcess follower) throws IOException, InterruptedException {
    Move.awaitExit(startFinish(way, follower), 0);
    requireNone(way, "finish", Contents.differences(way.origin, way.target));
    if (!values.has(Oddity.KILLED_TOOL)) {
      Move.awaitExit(follower, 0);
    }
  }

  /** Starts {@code finish}, and changes the origin while it compares, and into its pause. */
  private ToolProcess startFinish(Way way, ToolProcess follower, String... options)
      throws IOException {
    if (follower != null && values.has(Oddity.KILLED_TOOL)) {
      follower.close();
    }
    List<String> all = new ArrayList<>(List.of(options));
    all.add(rate);
    ToolProcess finish = start(way, "finish", all.toArray(String[]::new));
    if (!values.has(Oddity.LATE_CHANGES)) {
      play(way, STEPS / 2, 100, finish);
    }
    Move.await(
        finish,
        "a comparison",
        () -> finish.hasSaidAll() || !Move.events(finish, "note").isEmpty());
    play(way, STEPS, 5, finish);
    play(way, STEPS, 80, finish);
    return finish;
  }

  /** Runs the next steps at the origin, with a pause after each, until the tool is finished. */
  private void play(Way way, int steps, int pauseMillis, ToolProcess tool) {
    for (Step step : history.next(steps)) {
      boolean isSwitched = way.equals(in) && !Move.events(tool, "finished").isEmpty();
      if (tool.isAlive() && !isSwitched) {
        tried++;
        taken += step.runOn(way.origin.client()) ? 1 : 0;
        Delays.inject(Duration.ofMillis(pauseMillis));
      }
    }
  }

  private void restartOneIn(int times) throws IOException {
    if (values.shows(Oddity.RESTARTS, times)) {
      boolean isKilled = values.oneIn(3);
      old.restart(isKilled);
      outcomes.add(isKilled ? "killed" : "restarted");
    }
  }

  private ToolProcess start(Way way, String command, String... options) throws IOException {
    tools.add(new Move(way.origin.uri(), way.target.uri()).start(command, options));
    return tools.getLast();
  }

  private void requireNone(Way way, String command, List<String> differences) {
    if (!differences.isEmpty()) {
      throw new Finding(
          "SILENT: " + command + " succeeds on the way " + way.name + ", but the sides differ",
          differences);
    }
    outcomes.add(way.name + ": equal");
  }

  /** What the seed has drawn, and how far it has come. */
  @Override
  public String toString() {
    return oddities + " " + outcomes + ", " + taken + " of " + tried + " steps taken";
  }

  /** Ends the tools, and empties both deployments for the next trial. */
  @Override
  public void close() {
    tools.forEach(ToolProcess::close);
    in.origin.clear();
    in.target.clear();
  }
}
