// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.admin;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.dispatch.CommandSpec;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.data.NodeData;

/** Tells older tools about the node; the reply has {@code js} if it runs JavaScript. */
public final class FeaturesCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of("features", "shows the node's part of the ObjectIds that it makes")
          .anyClient()
          .withoutData()
          .inline()
          .build();

  private final NodeData data;
  private final boolean runsJavaScript;

  public FeaturesCommand(NodeData data, boolean runsJavaScript) {
    super(SPEC);
    this.data = data;
    this.runsJavaScript = runsJavaScript;
  }

  @Override
  public void run(Invocation invocation) {
    DocWriter reply = new DocWriter();
    if (runsJavaScript) {
      reply.open("js").put("utf8", true).close();
    }
    invocation.reply(reply.put("oidMachine", data.engine().writes().idMachine()));
  }
}
