// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.server.config.MemoryPlan;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * What a node may take from the JVM that it runs in, and how it ends.
 *
 * @param isGuest whether the JVM is another program's. A guest sets no system property, ignores the
 *     environment, and takes disk space only as it needs it
 * @param isTemporary whether its data are deleted with that program, so that its log needs no sync
 * @param isSearched whether clients may search it; otherwise it builds no search index
 * @param heapBytes the base size of the heap, from which its limits and caches follow
 * @param exit ends the node after the command {@code shutdown}, with an exit code; does not block
 * @param halt ends the node at once after a fault; called on any of its threads
 */
public record Hosting(
    boolean isGuest,
    boolean isTemporary,
    boolean isSearched,
    long heapBytes,
    IntConsumer exit,
    Consumer<Throwable> halt) {
  private static final int FAULT_EXIT = 14;

  /** The node has the JVM to itself, and ends with it. */
  public static final Hosting OWN_JVM =
      new Hosting(
          false,
          false,
          true,
          MemoryPlan.baseHeapBytes(),
          code -> Thread.ofPlatform().name("exit").start(() -> System.exit(code)),
          cause -> Runtime.getRuntime().halt(FAULT_EXIT));

  /** The node is part of a tool. */
  static final Hosting IN_TOOL =
      new Hosting(false, false, false, OWN_JVM.heapBytes, OWN_JVM.exit, OWN_JVM.halt);

  /** How far the heap can grow beyond its base size; see {@link LoanPolicy}. */
  long borrowableBytes() {
    return isGuest ? 0 : MemoryPlan.borrowableBytes().orElse(0);
  }

  Map<String, String> environment() {
    return isGuest ? Map.of() : System.getenv();
  }
}
