// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Notes each test that does not run, as a line {@code NAME: REASON} in the file that {@code
 * TAPDB_SKIPPED} names. A release fails by that file. JUnit finds this listener by itself.
 *
 * <p>Maven's counts would not do: they have no reasons, and leave out a method without cases.
 */
public final class SkippedTests implements TestExecutionListener {
  private final Consumer<String> lines;
  private volatile TestPlan plan;

  public SkippedTests() {
    this(line -> append(System.getenv("TAPDB_SKIPPED"), line));
  }

  SkippedTests(Consumer<String> lines) {
    this.lines = lines;
  }

  /** Other JVMs append to the same file, so a line is one write. */
  private static void append(String file, String line) {
    if (file == null || file.isEmpty()) {
      return;
    }
    try {
      Files.writeString(
          Path.of(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void testPlanExecutionStarted(TestPlan started) {
    plan = started;
  }

  /** A condition such as {@code @EnabledOnOs} has turned off a method or a class. */
  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    note(test, reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    switch (result.getStatus()) {
      case ABORTED -> note(test, result.getThrowable().map(Throwable::getMessage).orElse(null));
      case SUCCESSFUL -> {
        if (test.isContainer()
            && test.getSource().isPresent()
            && plan.getChildren(test).isEmpty()) {
          note(test, "it has no cases");
        }
      }
      case FAILED -> {}
    }
  }

  private void note(TestIdentifier test, String reason) {
    String text = reason == null ? "no reason is given" : reason;
    lines.accept(
        name(test) + ": " + text.replaceFirst("^Assumption failed: ", "").replaceAll("\\s+", " "));
  }

  /** The class without its package, and the method if there is one. */
  private String name(TestIdentifier test) {
    return switch (test.getSource().orElse(null)) {
      case MethodSource method -> simple(method.getClassName()) + "#" + method.getMethodName();
      case ClassSource type -> simple(type.getClassName());
      case null, default -> plan.getParent(test).map(this::name).orElse(test.getDisplayName());
    };
  }

  private static String simple(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
