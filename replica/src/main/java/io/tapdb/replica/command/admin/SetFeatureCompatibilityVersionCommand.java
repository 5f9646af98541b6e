// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.admin;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.command.Command;
import io.tapdb.replica.command.CommandSpec;
import io.tapdb.replica.command.Invocation;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.parameter.Compatibility;
import java.util.Set;

/** Sets the feature compatibility version; features of later versions are off. */
public final class SetFeatureCompatibilityVersionCommand extends Command {
  private static final CommandSpec SPEC =
      CommandSpec.of(
              "setFeatureCompatibilityVersion",
              "sets the feature compatibility version of the data")
          .needs(Action.SET_FEATURE_COMPATIBILITY_VERSION.onCluster())
          .adminOnly()
          .writes()
          .withoutTicket()
          .build();

  private static final Set<String> FIELDS = Set.of("confirm", "fromConfigServer");

  private final StoredSettings settings;
  private final Compatibility compatibility;

  public SetFeatureCompatibilityVersionCommand(
      StoredSettings settings, Compatibility compatibility) {
    super(SPEC);
    this.settings = settings;
    this.compatibility = compatibility;
  }

  @Override
  public void run(Invocation invocation) {
    Arguments arguments = Arguments.strict(invocation.command(), FIELDS);
    Value given = arguments.first();
    if (!given.isString()) {
      throw arguments.wrongType(name(), given, "string");
    }
    String version = given.string();
    if (!Compatibility.KNOWN.contains(version)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "Invalid feature compatibility version value '"
              + version
              + "'; expected one of "
              + Compatibility.KNOWN);
    }
    if (!arguments.flag("confirm", false)) {
      throw new TapdbException(
          ErrorCode.FCV_NOT_CONFIRMED,
          "Changing the feature compatibility version turns features of later versions on or off."
              + " To confirm, run this command again with 'confirm: true'.");
    }
    settings.store(
        invocation,
        Compatibility.VERSIONS,
        new DocWriter().put("_id", Compatibility.ID).put("version", version).build(),
        compatibility::refresh,
        invocation::replyOk);
  }
}
