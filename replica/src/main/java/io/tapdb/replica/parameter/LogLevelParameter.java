// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.LogLevels;
import java.util.concurrent.atomic.AtomicReference;

/** The parameters that set the log verbosity. */
final class LogLevelParameter {
  private static final int MAX = 5;

  private LogLevelParameter() {}

  /** The verbosity of all components; components that are not named keep theirs. */
  static Parameter<LogLevels> of(String name, AtomicReference<LogLevels> levels) {
    return new Parameter<>(
            name,
            LogLevels.USUAL,
            true,
            given -> levels.get().with(Parameter.document(given)),
            ignored -> levels.get().show())
        .onSet(levels::set);
  }

  /** The default verbosity. */
  static Parameter<Integer> general(String name, AtomicReference<LogLevels> levels) {
    return new Parameter<>(
            name, 0, true, LogLevelParameter::level, ignored -> Value.of(levels.get().general()))
        .onSet(level -> levels.set(levels.get().withGeneral(level)));
  }

  private static Integer level(Value given) {
    long level = -1;
    if (given.isNumber() && Numbers.isIntegral(given)) {
      level = Numbers.toLong(given);
    } else if (given.isString() && given.string().length() == 1) {
      level = Character.digit(given.string().charAt(0), 10);
    }
    if (level < 0 || level > MAX) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "must be a whole number from 0 to " + MAX + ", not " + given);
    }
    return (int) level;
  }
}
