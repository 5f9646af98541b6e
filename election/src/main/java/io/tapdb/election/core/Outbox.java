// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.core;

import java.util.ArrayList;
import java.util.List;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Collects the effects of the event that is being processed. */
final class Outbox {
  /** The token of something that the core does of its own accord, and answers to nobody. */
  static final long NOBODY = Long.MIN_VALUE;

  private List<Effect> effects = new ArrayList<>();

  void add(Effect effect) {
    effects.add(effect);
  }

  void confirm(long token) {
    if (token != NOBODY) {
      effects.add(new Effect.Confirm(token, ""));
    }
  }

  void refuse(long token, CoreRefusal.Kind kind, String message) {
    if (token != NOBODY) {
      effects.add(new Effect.Refuse(token, new CoreRefusal(kind, message)));
    }
  }

  /**
   * Adds a message for the log of the node.
   *
   * @param namesAndValues alternating names and values; numbers and booleans are kept, other values
   *     become strings
   */
  void log(LogEvent line, Object... namesAndValues) {
    BsonDocument attributes = new BsonDocument();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      attributes.append((String) namesAndValues[i], value(namesAndValues[i + 1]));
    }
    effects.add(new Effect.Log(line.level(), line.topic(), line.id(), line.message(), attributes));
  }

  private static BsonValue value(Object value) {
    return switch (value) {
      case Number number -> new BsonInt64(number.longValue());
      case Boolean truth -> BsonBoolean.valueOf(truth);
      default -> new BsonString(value.toString());
    };
  }

  /** Returns what was added since the last call. */
  List<Effect> take() {
    if (effects.isEmpty()) {
      return List.of();
    }
    List<Effect> taken = List.copyOf(effects);
    effects = new ArrayList<>();
    return taken;
  }
}
