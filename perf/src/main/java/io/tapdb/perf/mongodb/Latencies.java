// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/**
 * The latencies of the requests that were due in certain spans, however late they were answered.
 * Times are nanoseconds. Any thread may add requests.
 */
final class Latencies {
  private record Answered(String kind, long due, long latency) {}

  private final Queue<Answered> answered = new ConcurrentLinkedQueue<>();
  private final NavigableMap<Long, Long> spans = new TreeMap<>();

  void add(String kind, long due, long ended) {
    answered.add(new Answered(kind, due, ended - due));
  }

  void countBetween(long from, long to) {
    spans.put(from, to);
  }

  double p99Seconds() {
    return millis(counted(), 0.99) / 1e3;
  }

  /** Names the slowest kind first. */
  String summary() {
    List<Answered> all = counted();
    String kinds =
        all.stream().collect(Collectors.groupingBy(Answered::kind)).values().stream()
            .sorted(Comparator.comparingDouble(kind -> -millis(kind, 0.99)))
            .map(
                kind ->
                    String.format(
                        Locale.ROOT, "%s %.1f", kind.getFirst().kind(), millis(kind, 0.99)))
            .collect(Collectors.joining(", "));
    return String.format(
        Locale.ROOT,
        "%d requests, in ms: median %.1f, longest %.1f; p99 of %s",
        all.size(),
        millis(all, 0.5),
        millis(all, 1),
        kinds);
  }

  private List<Answered> counted() {
    return answered.stream()
        .filter(this::counts)
        .sorted(Comparator.comparingLong(Answered::latency))
        .toList();
  }

  private boolean counts(Answered request) {
    Map.Entry<Long, Long> span = spans.floorEntry(request.due());
    return span != null && request.due() < span.getValue();
  }

  private static double millis(List<Answered> sorted, double quantile) {
    return sorted.isEmpty()
        ? Double.NaN
        : sorted.get((int) Math.ceil(quantile * sorted.size()) - 1).latency() / 1e6;
  }
}
