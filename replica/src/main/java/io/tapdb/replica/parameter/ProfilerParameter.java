// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filters;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The parameters with which the profiler begins; the command {@code profile} changes it later. */
final class ProfilerParameter {
  /** In the order of their levels. */
  private static final List<String> MODES = List.of("off", "slowOp", "all");

  private ProfilerParameter() {}

  /** The profiling level of the databases that have none of their own. */
  static Parameter<Integer> mode(String name) {
    return new Parameter<>(
        name, 0, false, ProfilerParameter::level, level -> Value.of(MODES.get(level)));
  }

  private static int level(Value given) {
    int level = given.isString() ? MODES.indexOf(given.string()) : -1;
    if (level < 0) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be off, slowOp or all, not " + given);
    }
    return level;
  }

  /** The filter that selects operations; empty for none. */
  static Parameter<Optional<Doc>> filter(String name) {
    return new Parameter<>(
        name,
        Optional.empty(),
        false,
        ProfilerParameter::query,
        filter -> filter.map(Value::of).orElse(Value.of("")));
  }

  /** A wrong filter is refused here, before the node opens its data. */
  private static Optional<Doc> query(Value given) {
    Doc query = Parameter.document(given);
    try {
      var unused = Filters.parse(query, new ParseContext(Operation.UNSTOPPABLE, 0, new Random(0)));
    } catch (TapdbException invalid) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be a query: " + invalid.getMessage());
    }
    return Optional.of(query);
  }
}
