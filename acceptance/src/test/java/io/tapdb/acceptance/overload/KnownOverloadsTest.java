// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.overload.Manner.Reading;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.harness.set.NodeCpu;
import io.tapdb.harness.set.NodeCpu.Times;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/**
 * Under each {@link Overload} the node lives, the client gets its answer or a refusal that names a
 * limit, and a bystander's writes go on. The soak forms also limit how long those wait, in CPU time
 * of the node's own threads. That of the garbage collector is only printed: it depends on what the
 * machine takes to map new memory.
 */
class KnownOverloadsTest {
  private static final SetShape DEFAULT_HEAP = SetShape.of(1);
  private static final SetShape SMALL_HEAP = DEFAULT_HEAP.withHeap(512);
  private static final int MAX_WAIT_MILLIS = 250;

  /** A result, or the codes of limits; any other would mean that the load is not what it was. */
  private static final Set<Integer> ACCEPTED =
      Set.of(0, 15, 146, 241, 388, 402, 433, 10334, 11000, 40099);

  /** All errors of searches have one code. */
  private static final String LIMIT_OF_SEARCH = "the query has more than";

  private static final int TIMED_OUT = 50;

  @TempDir private Path directory;

  private TestCluster set;
  private Operator node;
  private Supplier<Times> cpu = () -> Times.NONE;

  @AfterEach
  void stop() {
    if (set != null) {
      set.close();
    }
  }

  @TestFactory
  @Tag("release")
  Stream<DynamicTest> whatEndedANodeIsServedOrRefused() throws IOException {
    start(LargeArrays.recording(SMALL_HEAP));
    return Stream.concat(
        each(Overload.DEADLY.stream(), this::serve),
        Stream.of(
            DynamicTest.dynamicTest(
                "their large arrays have passed the gate",
                () -> LargeArrays.of(set).checkAllGated())));
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> nothingMakesOthersWaitWithASmallHeap() throws IOException {
    return measured(SMALL_HEAP, Overload.DEADLY);
  }

  @TestFactory
  @Tag("soak")
  Stream<DynamicTest> nothingMakesOthersWaitWithTheDefaultHeap() throws IOException {
    return measured(DEFAULT_HEAP, Overload.SLOW);
  }

  private void start(SetShape shape) throws IOException {
    set = TestCluster.start(Files.createTempDirectory(directory, "set"), shape);
    node = new Operator(set, 0);
  }

  /**
   * Each load has a new node, so that no collection is of the garbage of earlier ones.
   *
   * @param shortened the loads that a shortened soak runs with this heap
   */
  private Stream<DynamicTest> measured(SetShape shape, List<Overload> shortened) {
    return each(
        Soak.isWhole()
            ? Stream.concat(Overload.DEADLY.stream(), Overload.SLOW.stream())
            : shortened.stream(),
        overload -> {
          stop();
          start(NodeCpu.withSteadyThreads(shape));
          cpu = new NodeCpu(set.process(0).pid())::now;
          serveMeasuring(overload);
        });
  }

  /** {@code -Doverload=PATTERN} chooses by name. */
  private static Stream<DynamicTest> each(Stream<Overload> all, ThrowingConsumer<Overload> test) {
    String wanted = ".*(" + System.getProperty("overload", "") + ").*";
    return DynamicTest.stream(
        all.filter(each -> each.name().matches(wanted)).map(each -> Named.of(each.name(), each)),
        test);
  }

  private void serveMeasuring(Overload overload) throws IOException {
    Times before = cpu.get();
    List<Times> waits = serve(overload);
    Times longest = Collections.max(waits, Comparator.comparingLong(Times::total));
    System.out.printf(
        "%s: longest wait %s, in all %s%n", overload, longest, cpu.get().since(before));
    assertThat(waits)
        .as("CPU time during one small write")
        .allMatch(wait -> wait.working() <= MAX_WAIT_MILLIS);
  }

  /** Returns the bystander's waits. */
  private List<Times> serve(Overload overload) throws IOException {
    List<Visit> visits = new ArrayList<>();
    try (Bystander bystander = new Bystander(node.port(), cpu)) {
      node.run("{dropDatabase: 1, $db: 'test'}");
      node.prepare(overload.preparation());
      bystander.awaitWrites(1);
      bystander.forgetWaits();
      try {
        for (Overload.Client each : overload.clients()) {
          visits.add(Visit.begin(node.port(), each.manner(), each.recipe().commands(), Doc.EMPTY));
        }
        visits.forEach(visit -> assertThat(visit.awaitEnd(Visit.TIMEOUT)).as("answered").isTrue());
        if (overload.clients().getFirst().manner().reading() == Reading.NEVER) {
          awaitNoMoreQueries(bystander);
        }
        bystander.awaitWrites(2);
      } finally {
        visits.forEach(Visit::close);
      }
      node.awaitIdle();
      node.clearUp();
      node.checkUnharmed();
      List<Answer> answers = visits.stream().flatMap(visit -> visit.answers().stream()).toList();
      System.out.printf("%s: %s; shortages so far: %d%n", overload, answers, node.shortages());
      bystander.takeRefusal().ifPresent(refusal -> System.out.println("bystander: " + refusal));
      assertThat(answers)
          .allMatch(
              answer ->
                  ACCEPTED.contains(answer.code())
                      || answer.message().contains(LIMIT_OF_SEARCH)
                      || (answer.code() == TIMED_OUT && overload.mayTimeOut()));
      return bystander.waits();
    } catch (RuntimeException | AssertionError failure) {
      throw new AssertionError(failure + "\n" + node.condition(), failure);
    }
  }

  /** A client that does not read cannot tell when the node has done all that it will do. */
  private void awaitNoMoreQueries(Bystander bystander) {
    long before;
    long after = queries();
    do {
      before = after;
      bystander.awaitWrites(20);
      after = queries();
    } while (after != before);
  }

  private long queries() {
    return Numbers.toLong(node.run("{serverStatus: 1}").get("opcounters").doc().get("query"));
  }
}
