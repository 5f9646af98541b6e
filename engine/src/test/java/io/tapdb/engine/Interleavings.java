// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt.forClasses;

import io.tapdb.invariant.InvariantViolation;
import io.tapdb.testkit.Mutant;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jetbrains.lincheck.datastructures.verifier.EpsilonVerifier;

/**
 * Runs scenarios under Lincheck's model checker, which switches threads at accesses to shared
 * memory. It tries the schedules with the fewest switches first, and the same ones on any machine.
 * It assumes sequential consistency, so it cannot find a missing fence.
 *
 * <p>Each call starts a JVM, so give it several scenarios. Lincheck rewrites loaded classes, even
 * the JDK's, and identifies them by name, which a {@link Mutant} shares with its original. That JVM
 * runs without the thorough invariants, whose locks could hide a race.
 */
public final class Interleavings {
  /** A loop with more iterations is taken for a spin that waits for another thread. */
  private static final int SPIN_ITERATIONS = 200;

  /** Deadlocks and livelocks are found without a clock, so no machine should ever reach this. */
  private static final Duration SCHEDULE_TIMEOUT = Duration.ofMinutes(10);

  private Interleavings() {}

  /**
   * Deterministic work for a few threads, which fails by throwing. A constructor without parameters
   * sets it up anew for each schedule.
   */
  public interface Scenario {
    /** What each thread does. */
    List<Runnable> threads();

    /** Checks the state after all threads have ended. */
    default void verify() {}

    /**
     * The methods, by class, within which threads are not switched; an empty list stands for all.
     * It must name those that use a {@code byteArrayViewVarHandle}, which Lincheck cannot follow.
     */
    default Map<Class<?>, List<String>> unobserved() {
      return Map.of();
    }
  }

  /** An assertion for scenarios: the model checker would step through all of AssertJ. */
  public static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new AssertionError(otherwise);
    }
  }

  /**
   * Tries at most so many schedules of each {@link Scenario}, or {@code -Dtapdb.schedules}.
   *
   * @throws AssertionError with the first failure and the schedule that leads to it
   */
  public static void check(int schedules, Class<?>... scenarios)
      throws IOException, InterruptedException {
    fork("", schedules, scenarios);
  }

  /** Checks scenarios against a planted fault, whose classes are written to that directory. */
  public static void check(Mutant mutant, Path directory, int schedules, Class<?>... scenarios)
      throws IOException, InterruptedException {
    mutant.writeTo(directory);
    fork(directory + File.pathSeparator, schedules, scenarios);
  }

  private static void fork(String classPathPrefix, int schedules, Class<?>... scenarios)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-Xmn128m",
                "-XX:+EnableDynamicAgentLoading",
                "-Djdk.attach.allowAttachSelf=true",
                // the checker reads the fields of the comparators that a scene holds
                "--add-opens=java.base/java.util=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=256m",
                // one thread runs at a time, and with more processors the others would spin
                "-XX:ActiveProcessorCount=1",
                "-cp",
                classPathPrefix + System.getProperty("java.class.path"),
                Interleavings.class.getName(),
                System.getProperty("tapdb.schedules", Integer.toString(schedules))));
    for (Class<?> scenario : scenarios) {
      command.add(scenario.getName());
    }
    Process checker = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = new String(checker.getInputStream().readAllBytes(), UTF_8);
      require(checker.waitFor() == 0, output);
    } finally {
      checker.destroyForcibly();
    }
  }

  /** Takes the number of schedules, and then the class names of scenarios. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    for (int i = 1; i < arguments.length; i++) {
      System.out.println("Checking " + arguments[i]);
      Execution.constructor = Class.forName(arguments[i]).getDeclaredConstructor();
      Execution.constructor.setAccessible(true);
      explore(Integer.parseInt(arguments[0]));
    }
  }

  private static void explore(int schedules) throws ReflectiveOperationException {
    List<List<Actor>> threads = new ArrayList<>();
    Execution sample = new Execution();
    for (int i = 0; i < sample.threads.length; i++) {
      threads.add(List.of(new Actor(Execution.class.getMethod("run", int.class), List.of(i))));
    }
    Actor verify = new Actor(Execution.class.getMethod("verify"), List.of());
    ModelCheckingOptions options = new ModelCheckingOptions();
    options.addGuarantee(
        forClasses(Execution.class.getCanonicalName()).methods("verifyScenario").ignore());
    sample
        .scenario
        .unobserved()
        .forEach(
            (type, names) ->
                options.addGuarantee(
                    forClasses(type.getName(), type.getCanonicalName())
                        .methods(name -> names.isEmpty() || names.contains(name))
                        .ignore()));
    options
        // Lincheck does not see off-heap memory; this makes each call to a buffer a switch point
        .addGuarantee(
            forClasses(name -> name.startsWith("java.nio.") && name.endsWith("ByteBuffer"))
                .allMethods()
                .treatAsAtomic())
        .iterations(0)
        .addCustomScenario(new ExecutionScenario(List.of(), threads, List.of(), verify))
        .invocationsPerIteration(schedules)
        .invocationTimeout$lincheck(SCHEDULE_TIMEOUT.toMillis())
        .loopIterationsBeforeThreadSwitch(SPIN_ITERATIONS)
        .loopBound(10 * SPIN_ITERATIONS)
        .verifier(EpsilonVerifier.class)
        .minimizeFailedScenario(false)
        .check(Execution.class);
  }

  /** A scenario under one schedule, in the form that Lincheck calls. */
  public static final class Execution {
    private static Constructor<?> constructor;

    private final Scenario scenario;
    private final Runnable[] threads;
    private Throwable failure;

    public Execution() throws ReflectiveOperationException {
      scenario = (Scenario) constructor.newInstance();
      threads = scenario.threads().toArray(Runnable[]::new);
    }

    /** Keeps the first failure, which Lincheck would accept as the result of an operation. */
    @Operation
    public void run(int thread) {
      try {
        threads[thread].run();
      } catch (RuntimeException | AssertionError | InvariantViolation thrown) {
        failure = failure == null ? thrown : failure;
      }
    }

    @Validate
    public void verify() throws Throwable {
      if (failure != null) {
        throw failure;
      }
      verifyScenario();
    }

    /** Unobserved, which is faster: only one thread is left. */
    private void verifyScenario() {
      scenario.verify();
    }
  }
}
