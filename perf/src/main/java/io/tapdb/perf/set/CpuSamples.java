// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordingFile;

/**
 * Samples where the Java threads of a node spend their CPU time, native calls included. Needs JDK
 * 25 on Linux.
 */
record CpuSamples(long pid, Path file) {
  private static final String EVENT = "jdk.CPUTimeSample";

  /** The microseconds of all threads, and those of each stage. */
  record Times(double all, Map<SerialStage, Double> stages) {
    double longest(SerialStage... except) {
      return stages.keySet().stream()
          .filter(stage -> !List.of(except).contains(stage))
          .mapToDouble(stages::get)
          .max()
          .orElse(Double.NaN);
    }
  }

  void start() throws IOException {
    String event = "+" + EVENT + "#";
    jcmd("JFR.start", "name=cpu", "settings=none", event + "enabled=true", event + "throttle=4ms");
  }

  Times stop() throws IOException {
    jcmd("JFR.stop", "name=cpu", "filename=" + file);
    Map<SerialStage, Double> stages = new EnumMap<>(SerialStage.class);
    double all = 0;
    for (RecordedEvent sample : RecordingFile.readAllEvents(file)) {
      if (sample.getEventType().getName().equals(EVENT)) {
        double micros = sample.getDuration("samplingPeriod").toNanos() / 1e3;
        all += micros;
        SerialStage.of(String.valueOf(sample.getThread().getJavaName()), methods(sample))
            .ifPresent(in -> stages.merge(in.stage(), in.share() * micros, Double::sum));
      }
    }
    return new Times(all, stages);
  }

  private static List<String> methods(RecordedEvent sample) {
    return sample.getStackTrace() == null
        ? List.of()
        : sample.getStackTrace().getFrames().stream().map(at -> name(at.getMethod())).toList();
  }

  private static String name(RecordedMethod method) {
    String type = method.getType().getName();
    return type.substring(type.lastIndexOf('.') + 1) + "." + method.getName();
  }

  private void jcmd(String... arguments) throws IOException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    List<String> command =
        Stream.concat(Stream.of(jcmd.toString(), String.valueOf(pid)), Stream.of(arguments))
            .toList();
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(command + " failed: " + printed);
    }
  }
}
