// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * Cuts a script down while it keeps a property. It removes commands, fields and elements, and
 * replaces operators by their operands. Fields named {@code _id} stay, since they break ties.
 */
final class Shrinker {
  private static final Set<String> KEPT =
      Set.of("_id", "$db", "cursor", "lsid", "txnNumber", "autocommit", "multi");

  private final Predicate<List<BsonDocument>> property;
  private final BsonArray script;
  private int attemptsLeft;
  private boolean hasShrunk;

  private Shrinker(
      List<BsonDocument> script, int attempts, Predicate<List<BsonDocument>> property) {
    this.script = new BsonArray(script).clone();
    this.property = property;
    attemptsLeft = attempts;
  }

  /** The least script that so many tests of the property find. Its last command stays the last. */
  static List<BsonDocument> shrink(
      List<BsonDocument> script, int attempts, Predicate<List<BsonDocument>> property) {
    return new Shrinker(script, attempts, property).run();
  }

  private List<BsonDocument> run() {
    do {
      hasShrunk = false;
      removeElements(script, 1);
      for (BsonValue command : script.reversed()) {
        shrinkFields(command.asDocument(), 1);
      }
    } while (hasShrunk);
    return commands();
  }

  private void shrinkValue(BsonValue value, Consumer<BsonValue> place) {
    for (BsonValue operand : operands(value)) {
      if (attempt(() -> place.accept(operand), () -> place.accept(value))) {
        shrinkValue(operand, place);
        return;
      }
    }
    if (value instanceof BsonDocument document) {
      shrinkFields(document, 0);
    } else if (value instanceof BsonArray array) {
      removeElements(array, 0);
      IntStream.range(0, array.size())
          .forEach(i -> shrinkValue(array.get(i), other -> array.set(i, other)));
    }
  }

  private static List<BsonValue> operands(BsonValue value) {
    if (!(value instanceof BsonDocument operator)
        || operator.size() != 1
        || !operator.getFirstKey().startsWith("$")) {
      return List.of();
    }
    BsonValue argument = operator.get(operator.getFirstKey());
    if (argument instanceof BsonDocument named) {
      return named.keySet().stream().anyMatch(name -> name.startsWith("$"))
          ? List.of(argument)
          : List.copyOf(named.values());
    }
    return argument instanceof BsonArray array ? array.getValues() : List.of(argument);
  }

  private void shrinkFields(BsonDocument document, int keptAtStart) {
    for (String name : document.keySet().stream().skip(keptAtStart).toList()) {
      BsonDocument before = new BsonDocument();
      before.putAll(document);
      Runnable restore =
          () -> {
            document.clear();
            document.putAll(before);
          };
      if (!KEPT.contains(name)) {
        attempt(() -> document.remove(name), restore);
      }
    }
    for (String name : List.copyOf(document.keySet())) {
      shrinkValue(document.get(name), other -> document.put(name, other));
    }
  }

  /** Tries all at once, then halves, quarters and so on. */
  private void removeElements(BsonArray array, int keptAtEnd) {
    for (int length = array.size() - keptAtEnd; length > 0; length /= 2) {
      for (int end = array.size() - keptAtEnd; end > 0; end -= length) {
        int start = Math.max(0, end - length);
        List<BsonValue> part = array.subList(start, end);
        List<BsonValue> removed = List.copyOf(part);
        attempt(part::clear, () -> array.addAll(start, removed));
      }
    }
  }

  private boolean attempt(Runnable change, Runnable undo) {
    change.run();
    if (attemptsLeft-- > 0 && property.test(commands())) {
      hasShrunk = true;
      return true;
    }
    undo.run();
    return false;
  }

  private List<BsonDocument> commands() {
    return script.clone().stream().map(BsonValue::asDocument).toList();
  }
}
