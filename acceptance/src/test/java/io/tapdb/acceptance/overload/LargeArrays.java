// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.invariant.io.LargeBuffers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordingFile;

/**
 * The large arrays of bytes and numbers that the members of a set have allocated, as the JVM's
 * flight recorder has seen them. It also sees what libraries and native code allocate. Arrays of
 * references are left out, since their elements are the larger part, which accounts limit.
 *
 * @param gated how many have come from {@link LargeBuffers}
 * @param ungated the size of the largest of the others, by where they were allocated
 */
record LargeArrays(int gated, SortedMap<String, Long> ungated) {
  /** Buffers of a fixed size have at most a MiB; this leaves room for their headers. */
  private static final int MIN_BYTES = (1 << 20) + (64 << 10);

  private static final int SHOWN_FRAMES = 3;

  /**
   * The same set with a recording. The JVM reports every array that does not fit into the thread's
   * allocation buffer, so these buffers are kept small.
   */
  static SetShape recording(SetShape shape) {
    StringBuilder recording =
        new StringBuilder("-XX:StartFlightRecording:settings=none,name=arrays");
    for (String event : List.of("InNewTLAB", "OutsideTLAB")) {
      recording.append(",+jdk.ObjectAllocation").append(event).append("#enabled=true");
      recording.append(",+jdk.ObjectAllocation").append(event).append("#stackTrace=true");
    }
    return shape
        .withJvmFlag(recording + ",maxsize=2g")
        .withJvmFlag("-XX:TLABSize=512k")
        .withJvmFlag("-XX:-ResizeTLAB");
  }

  /** What the members have recorded since they started. */
  static LargeArrays of(TestCluster set) throws IOException {
    int gated = 0;
    SortedMap<String, Long> ungated = new TreeMap<>();
    for (int member = 0; member < set.size(); member++) {
      Path file = set.log(member).resolveSibling("arrays-" + member + ".jfr");
      dump(set.process(member).pid(), file);
      try (RecordingFile events = new RecordingFile(file)) {
        while (events.hasMoreEvents()) {
          RecordedEvent event = events.readEvent();
          if (!isLargeArray(event)) {
            continue;
          }
          List<RecordedFrame> stack = event.getStackTrace().getFrames();
          if (isGated(stack)) {
            gated++;
          } else {
            ungated.merge(place(stack), event.getLong("allocationSize"), Math::max);
          }
        }
      }
      Files.delete(file);
    }
    return new LargeArrays(gated, ungated);
  }

  private static void dump(long pid, Path file) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process dumping =
        new ProcessBuilder(jcmd, String.valueOf(pid), "JFR.dump", "name=arrays", "filename=" + file)
            .redirectErrorStream(true)
            .start();
    String output = new String(dumping.getInputStream().readAllBytes(), UTF_8);
    assertThat(file).as(output).isNotEmptyFile();
  }

  private static boolean isLargeArray(RecordedEvent event) {
    return event.hasField("allocationSize")
        && event.getLong("allocationSize") >= MIN_BYTES
        && event.getClass("objectClass").getName().matches("\\[[A-Z]")
        && event.getStackTrace() != null
        && !isConstant(event.getStackTrace().getFrames());
  }

  /** What a class allocates when it is loaded depends on no data. */
  private static boolean isConstant(List<RecordedFrame> stack) {
    return stack.stream().anyMatch(frame -> frame.getMethod().getName().equals("<clinit>"));
  }

  private static boolean isGated(List<RecordedFrame> stack) {
    return stack.stream().anyMatch(frame -> typeOf(frame).equals(LargeBuffers.class.getName()));
  }

  private static String typeOf(RecordedFrame frame) {
    return frame.getMethod().getType().getName();
  }

  /** The innermost frame, and those of TapDB that have led there. */
  private static String place(List<RecordedFrame> stack) {
    return stack.stream()
        .filter(frame -> frame.equals(stack.getFirst()) || typeOf(frame).startsWith("io.tapdb."))
        .limit(1 + SHOWN_FRAMES)
        .map(
            frame ->
                typeOf(frame).substring(typeOf(frame).lastIndexOf('.') + 1)
                    + "."
                    + frame.getMethod().getName()
                    + ":"
                    + frame.getLineNumber())
        .collect(Collectors.joining(" < "));
  }

  /** Throws if an array has gone round the gate. */
  void checkAllGated() {
    assertThat(ungated.entrySet().stream().map(each -> "\n" + each).toList())
        .as("large arrays that did not come from LargeBuffers, and their bytes")
        .isEmpty();
  }
}
