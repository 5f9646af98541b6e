// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.ProcessFacts;

/** Shows the version of TapDB and the MongoDB version whose protocol it follows. */
public final class BuildInfoCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("buildInfo", "shows the version of the server")
          .anyClient()
          .aliases("buildinfo")
          .withoutData()
          .inline()
          .build();

  /** The version whose commands and replies this node follows. */
  public static final String PROTOCOL_VERSION = "8.0.0";

  private final Limits limits;
  private final ProcessFacts process;
  private final boolean runsJavaScript;

  public BuildInfoCommand(Limits limits, ProcessFacts process, boolean runsJavaScript) {
    super(SPEC);
    this.limits = limits;
    this.process = process;
    this.runsJavaScript = runsJavaScript;
  }

  @Override
  public void run(Invocation invocation) {
    invocation.reply(
        new DocWriter()
            .put("version", PROTOCOL_VERSION)
            .put("tapdbVersion", process.version())
            // what MongoDB reports when it was built without one
            .put("gitVersion", "nogitversion")
            .put("javascriptEngine", runsJavaScript ? "quickjs" : "none")
            .openArray("modules")
            .close()
            .openArray("versionArray")
            .add(Value.of(8))
            .add(Value.of(0))
            .add(Value.of(0))
            .add(Value.of(0))
            .close()
            .put("bits", 64)
            .put("debug", false)
            .put("maxBsonObjectSize", limits.documentBytes())
            .openArray("storageEngines")
            .add("memory")
            .add("rocksdb")
            .close());
  }
}
