// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.NodeLog.Component;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The log verbosity of each component: 0 to 5, or inherited from its parent component. Immutable.
 */
public final class LogLevels {
  /** The verbosity is that of the parent component. */
  private static final int INHERITED = -1;

  private static final int MAX = 5;
  private static final String VERBOSITY = "verbosity";

  /** The components by their public names, parents first. */
  private static final Map<String, Component> PARTS = parts();

  /** Verbosity 0 for all components. */
  public static final LogLevels USUAL = new LogLevels(Map.of());

  private final Map<String, Integer> given;
  private final EnumMap<Component, Integer> levels = new EnumMap<>(Component.class);

  private LogLevels(Map<String, Integer> given) {
    this.given = given;
    PARTS.forEach((path, component) -> levels.put(component, effective(path)));
  }

  private static Map<String, Component> parts() {
    Map<String, Component> parts = new LinkedHashMap<>();
    parts.put("accessControl", Component.ACCESS);
    parts.put("command", Component.COMMAND);
    parts.put("control", Component.CONTROL);
    parts.put("index", Component.INDEX);
    parts.put("network", Component.NETWORK);
    parts.put("query", Component.QUERY);
    parts.put("replication", Component.REPL);
    parts.put("replication.election", Component.ELECTION);
    parts.put("replication.heartbeats", Component.REPL_HB);
    parts.put("replication.initialSync", Component.INITSYNC);
    parts.put("replication.rollback", Component.ROLLBACK);
    parts.put("storage", Component.STORAGE);
    parts.put("storage.journal", Component.JOURNAL);
    parts.put("storage.recovery", Component.RECOVERY);
    parts.put("transaction", Component.TXN);
    parts.put("write", Component.WRITE);
    return parts;
  }

  private int effective(String path) {
    int own = given.getOrDefault(path, INHERITED);
    if (own != INHERITED || path.isEmpty()) {
      return Math.max(own, 0);
    }
    int dot = path.lastIndexOf('.');
    return effective(dot < 0 ? "" : path.substring(0, dot));
  }

  /** The effective verbosity of a component. */
  public int of(Component component) {
    return levels.getOrDefault(component, 0);
  }

  /** The default verbosity. */
  public int general() {
    return Math.max(given.getOrDefault("", 0), 0);
  }

  /** A copy with another default verbosity. */
  public LogLevels withGeneral(int level) {
    Map<String, Integer> changed = new LinkedHashMap<>(given);
    changed.put("", level);
    return new LogLevels(changed);
  }

  /**
   * A copy with the levels of a {@code logComponentVerbosity} document; components that it does not
   * name keep theirs.
   *
   * @throws TapdbException for an unknown component or level
   */
  public LogLevels with(Doc change) {
    Map<String, Integer> changed = new LinkedHashMap<>(given);
    take("", change, changed);
    return new LogLevels(changed);
  }

  private static void take(String path, Doc document, Map<String, Integer> into) {
    FieldCursor field = document.fields();
    while (field.next()) {
      String name = field.name();
      String inner = path.isEmpty() ? name : path + "." + name;
      if (name.equals(VERBOSITY)) {
        into.put(path, level(field.value()));
      } else if (!PARTS.containsKey(inner)) {
        throw new TapdbException(ErrorCode.BAD_VALUE, "knows no component '" + inner + "'");
      } else if (field.value().isDocument()) {
        take(inner, field.value().doc(), into);
      } else {
        into.put(inner, level(field.value()));
      }
    }
  }

  private static int level(Value value) {
    boolean fits =
        value.isNumber()
            && Numbers.isIntegral(value)
            && Numbers.toLong(value) >= INHERITED
            && Numbers.toLong(value) <= MAX;
    if (!fits) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "takes levels from -1 to " + MAX + ", not " + value);
    }
    return (int) Numbers.toLong(value);
  }

  /** All levels, in the public format. */
  public Value show() {
    DocWriter into = new DocWriter(512).put(VERBOSITY, general());
    String open = "";
    for (String path : PARTS.keySet()) {
      int dot = path.indexOf('.');
      String top = dot < 0 ? path : path.substring(0, dot);
      if (!top.equals(open)) {
        close(open, into);
        into.open(top).put(VERBOSITY, given.getOrDefault(top, INHERITED));
        open = top;
      }
      if (dot >= 0) {
        into.open(path.substring(dot + 1))
            .put(VERBOSITY, given.getOrDefault(path, INHERITED))
            .close();
      }
    }
    close(open, into);
    return Value.of(into.build());
  }

  private static void close(String open, DocWriter into) {
    if (!open.isEmpty()) {
      into.close();
    }
  }
}
