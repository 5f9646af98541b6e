// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.RunsOn;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Truth;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.node.FeatureLevels;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.ProcessFacts;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Shows counters and the state of the node in sections: {@code name: 0} leaves one out, {@code
 * name: 1} adds one that is not shown by default, {@code none: 1} shows only those added.
 */
public final class ServerStatusCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("serverStatus", "shows counters and the state of the node")
          .needs(Action.SERVER_STATUS.onCluster())
          .runsOn(RunsOn.ANY_MEMBER)
          .build();

  private final List<Section> sections;
  private final ProcessFacts process;
  private final FeatureLevels levels;
  private final NodeClock clock;
  private final long startedNanos;

  /**
   * One section of the reply.
   *
   * @param byDefault whether it is shown to clients that do not ask for it
   * @param exists whether the node has it now
   * @param content writes its fields, given the options that the request has under its name
   */
  public record Section(
      String name, boolean byDefault, BooleanSupplier exists, BiConsumer<Doc, DocWriter> content) {
    /** A section that the node always has. */
    public Section(String name, boolean byDefault, BiConsumer<Doc, DocWriter> content) {
      this(name, byDefault, () -> true, content);
    }

    /** A section without options. */
    public Section(String name, boolean byDefault, Consumer<DocWriter> content) {
      this(name, byDefault, (options, into) -> content.accept(into));
    }
  }

  /**
   * The command.
   *
   * @param sections in the order of the reply
   */
  public ServerStatusCommand(
      List<Section> sections, ProcessFacts process, FeatureLevels levels, NodeClock clock) {
    super(SPEC);
    this.sections = sections;
    this.process = process;
    this.levels = levels;
    this.clock = clock;
    this.startedNanos = clock.nanos();
  }

  @Override
  public void run(Invocation invocation) {
    invocation.reply(write(invocation.command(), new DocWriter(4096)));
  }

  /** Adds the sections that a request asks for. */
  public DocWriter write(Doc command, DocWriter reply) {
    process(reply);
    boolean none = isSet(command.get("none"), false);
    boolean all = isSet(command.get("all"), false);
    for (Section each : sections) {
      Value asked = command.get(each.name());
      if (isSet(asked, each.byDefault() ? !none : all) && each.exists().getAsBoolean()) {
        reply.put(each.name(), read(each, asked.isDocument() ? asked.doc() : Doc.EMPTY));
      }
    }
    return reply;
  }

  /** A section that meets damage is missing: the others are needed most on such a member. */
  private static Value read(Section section, Doc options) {
    DocWriter fields = new DocWriter();
    try {
      section.content().accept(options, fields);
      return Value.of(fields.build());
    } catch (DamagedDataException damaged) {
      return Value.MISSING;
    }
  }

  private static boolean isSet(Value asked, boolean otherwise) {
    return asked.isMissing() ? otherwise : Truth.of(asked);
  }

  private void process(DocWriter reply) {
    long upMillis = (clock.nanos() - startedNanos) / 1_000_000;
    long upSeconds = upMillis / 1000;
    reply
        .put("host", process.hostAndPort())
        .put("version", BuildInfoCommand.PROTOCOL_VERSION)
        .put("tapdbVersion", process.version())
        .put("featureLevel", levels.current())
        .put("process", "tapdb")
        .put("pid", process.pid())
        .put("uptime", (double) upSeconds)
        .put("uptimeMillis", upMillis)
        .put("uptimeEstimate", upSeconds)
        .putDate("localTime", clock.millis())
        .put("timezone", process.zone().getId());
  }
}
