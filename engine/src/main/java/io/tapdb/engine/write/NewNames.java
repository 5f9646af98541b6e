// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.ViewEntry;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.OriginName;
import java.util.stream.Stream;

/**
 * Finds the names that releases before 0.7.0 refuse, and that have to pass the {@link FormatGate}.
 */
public final class NewNames {
  private NewNames() {}

  /** Whether a logged command stores one. */
  static boolean inDefinition(String database, Doc command) {
    return switch (command.firstName()) {
      case "create" ->
          new Namespace(database, command.get("create").string()).needsNewFormat()
              || inOptions(database, command);
      case "collMod" ->
          inOptions(database, command.has("options") ? command.get("options").doc() : command);
      case "renameCollection" -> Namespace.parse(command.get("to").string()).needsNewFormat();
      default -> Namespace.hasNewSpelling(database);
    };
  }

  private static boolean inOptions(String database, Doc options) {
    Value source = options.get(ViewEntry.VIEW_ON);
    Stream<Namespace> read =
        source.isString()
            ? Stream.of(new Namespace(database, source.string()))
            : LinkOptions.originsStored(database, options).stream().map(OriginName::namespace);
    return read.anyMatch(Namespace::hasNewSpelling);
  }

  /** Whether a user or a role belongs to such a database, or has roles or privileges in one. */
  public static boolean inAccount(Value part) {
    if (part.isArray()) {
      return part.doc().values().stream().anyMatch(NewNames::inAccount);
    }
    if (!part.isDocument()) {
      return false;
    }
    Value database = part.doc().get("db");
    return (database.isString() && Namespace.hasNewSpelling(database.string()))
        || Stream.of("roles", "privileges", "resource")
            .map(part.doc()::get)
            .anyMatch(NewNames::inAccount);
  }
}
