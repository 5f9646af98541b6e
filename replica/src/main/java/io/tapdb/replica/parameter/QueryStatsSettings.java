// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The parameters of the statistics by query shape, and of the advice that rests on them. */
public final class QueryStatsSettings {
  private static final Pattern SIZE =
      Pattern.compile(
          "\\s*(\\d{1,12}(?:\\.\\d{0,12})?|\\.\\d{1,12})\\s*(MB|GB|%)\\s*",
          Pattern.CASE_INSENSITIVE);

  private final Parameter<String> cacheSize =
      new Parameter<>(
          "internalQueryStatsCacheSize", "1%", true, QueryStatsSettings::size, Value::of);

  /** How many executions count in a second; -1 for all. */
  public final Parameter<Long> rateLimit =
      Parameter.number("internalQueryStatsRateLimit", -1, -1, Integer.MAX_VALUE);

  /** The share of the executions that count; if it is not 0, it replaces the rate limit. */
  public final Parameter<Double> sampleRate =
      Parameter.fraction("internalQueryStatsSampleRate", 0, 0, 1);

  public final Parameter<Double> writeSampleRate =
      Parameter.fraction("internalQueryStatsWriteCmdSampleRate", 1, 0, 1);

  /** An index may serve a weekly report, so a shorter time without a use proves little. */
  public final Parameter<Long> watchSeconds =
      Parameter.number("indexAdviceWatchSeconds", 7 * 24 * 3600, 0, Integer.MAX_VALUE);

  List<Parameter<?>> all() {
    return List.of(cacheSize, rateLimit, sampleRate, writeSampleRate, watchSeconds);
  }

  private static String size(Value given) {
    if (given.isString() && SIZE.matcher(given.string()).matches()) {
      return given.string();
    }
    throw new TapdbException(
        ErrorCode.BAD_VALUE, "must be a text such as '20MB', '1GB' or '1%', not " + given);
  }

  /** The memory that the statistics may take on a node with that heap. */
  public long bytes(long heapBytes) {
    MatchResult size = SIZE.matcher(cacheSize.get()).results().findFirst().orElseThrow();
    double unit =
        switch (size.group(2).toUpperCase(Locale.ROOT)) {
          case "MB" -> 1 << 20;
          case "GB" -> 1 << 30;
          default -> heapBytes / 100.0;
        };
    return (long) (Double.parseDouble(size.group(1)) * unit);
  }

  /** Whether the rates leave no execution out. */
  public boolean takesAll() {
    double rate = sampleRate.get();
    return writeSampleRate.get() == 1 && (rate == 0 ? rateLimit.get() < 0 : rate == 1);
  }

  /** Sets the listener that is called after each change. */
  public void onSet(Runnable listener) {
    all().forEach(parameter -> parameter.onSet(value -> listener.run()));
  }
}
