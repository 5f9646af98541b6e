// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Checks that run when a test, or a case of a property, ends. Engines and simulated sets that tests
 * never close validate their collections this way. JUnit finds this extension by itself.
 */
public final class FinalChecks implements BeforeAllCallback, AfterEachCallback {
  /** Tells code that benchmarks share with tests that it runs in a test. */
  private static final String PROPERTY = "tapdb.finalChecks";

  /** Classes may run at once, each on a thread. The threads that a test starts share its list. */
  private static final ThreadLocal<List<Runnable>> WAITING =
      new InheritableThreadLocal<>() {
        @Override
        protected List<Runnable> initialValue() {
          return new ArrayList<>();
        }
      };

  /** Runs a check at the end of the current test or case. */
  public static synchronized void add(Runnable check) {
    WAITING.get().add(check);
  }

  /** The number of checks that wait. */
  static synchronized int count() {
    return WAITING.get().size();
  }

  /** Runs and forgets the checks that were added after that many. */
  static void runAfter(int kept) {
    takeAfter(kept).forEach(Runnable::run);
  }

  private static synchronized List<Runnable> takeAfter(int kept) {
    List<Runnable> all = WAITING.get();
    List<Runnable> newer = all.subList(Math.min(kept, all.size()), all.size());
    List<Runnable> taken = List.copyOf(newer);
    newer.clear();
    return taken;
  }

  @Override
  public void beforeAll(ExtensionContext tests) {
    System.setProperty(PROPERTY, "true");
    // a new thread of JUnit has inherited the list of another class
    WAITING.set(new ArrayList<>());
  }

  @Override
  public void afterEach(ExtensionContext test) {
    runAfter(0);
  }
}
