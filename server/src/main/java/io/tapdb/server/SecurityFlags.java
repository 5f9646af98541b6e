// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The options of {@code tapdb start} for logins and TLS. */
final class SecurityFlags {
  private static final String NO_AUTH = "--noauth";

  private SecurityFlags() {}

  static void addTo(CommandSpec command) {
    for (SecuritySetting each : SecuritySetting.values()) {
      OptionSpec.Builder option = OptionSpec.builder(each.option()).description(each.description());
      command.addOption(
          (each.isFlag() ? option : option.type(String.class).paramLabel(each.label())).build());
      if (each == SecuritySetting.AUTH) {
        command.addOption(
            OptionSpec.builder(NO_AUTH)
                .description("requires no logins, whatever the configuration file says")
                .build());
      }
    }
  }

  /** Merges the command line with the configuration file. */
  static SecurityOptions options(CommandSpec command, Map<String, String> file) {
    ParseResult line = command.commandLine().getParseResult();
    Map<SecuritySetting, String> settings = new EnumMap<>(SecuritySetting.class);
    for (SecuritySetting each : SecuritySetting.values()) {
      Object value = line.matchedOptionValue(each.option(), (Object) file.get(each.optionName()));
      if (value instanceof Boolean on && each == SecuritySetting.AUTH) {
        settings.put(each, on ? SecurityOptions.ENABLED : SecurityOptions.DISABLED);
      } else if (value != null) {
        settings.put(each, value.toString());
      }
    }
    if (line.matchedOptionValue(NO_AUTH, false)) {
      if (line.hasMatchedOption(SecuritySetting.AUTH.option())) {
        throw new ParameterException(
            command.commandLine(), "--auth and --noauth exclude each other");
      }
      settings.put(SecuritySetting.AUTH, SecurityOptions.DISABLED);
    }
    try {
      return new SecurityOptions(settings);
    } catch (IllegalArgumentException refused) {
      throw new ParameterException(command.commandLine(), refused.getMessage(), refused);
    }
  }
}
