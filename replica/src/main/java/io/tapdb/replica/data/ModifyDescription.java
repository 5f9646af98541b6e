// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.IdleOptions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes a {@code collMod} by what it has changed; the oplog has all options before and after.
 */
public final class ModifyDescription {
  /** What {@code collMod} is given to remove an option; null for the others. */
  private static final Doc UNSET =
      Json.parse(
          """
          {validator: {}, validationLevel: 'strict', validationAction: 'error', max: 0,
           changeStreamPreAndPostImages: {enabled: false}, expireAfterSeconds: 'off',
           hidden: false, unique: false, prepareUnique: false}
          """);

  private static final Map<String, String> IN_COMMAND =
      Map.of("size", "cappedSize", "max", "cappedMax");

  private ModifyDescription() {}

  /**
   * Adds the description and the earlier state to an event.
   *
   * @param before the options, and the index if the command has one
   */
  public static void write(Doc command, Doc before, Value uuid, DocWriter event) {
    Doc options = before.get("options").doc();
    DocWriter state =
        new DocWriter().open("collectionOptions").put("uuid", uuid).copyAll(options).close();
    event.open("operationDescription");
    if (command.has("options")) {
      Doc now = command.get("options").doc();
      changed(options, now)
          .forEach(name -> event.put(IN_COMMAND.getOrDefault(name, name), value(now, name)));
    }
    if (command.has("index")) {
      index(before.get("index").doc(), command.get("index").doc(), event, state);
    }
    event.close().put("stateBeforeChange", state.build());
  }

  /** The fields of a command that would make the same change. */
  static Doc changes(Doc command, Doc before) {
    DocWriter event = new DocWriter();
    write(command, before, Value.MISSING, event);
    return event.build().get("operationDescription").doc();
  }

  private static void index(Doc was, Doc now, DocWriter description, DocWriter state) {
    description.open("index").put("name", now.get("name"));
    state.open("indexOptions");
    for (String name : changed(IdleOptions.bare(was), IdleOptions.bare(now))) {
      description.put(name, value(now, name));
      // an index has no value for not expiring
      state.put(name, name.equals("expireAfterSeconds") ? was.get(name) : value(was, name));
    }
    description.close();
    state.close();
  }

  private static Set<String> changed(Doc was, Doc now) {
    Set<String> names = new LinkedHashSet<>();
    for (Doc options : List.of(now, was)) {
      FieldCursor field = options.fields();
      while (field.next()) {
        names.add(field.name());
      }
    }
    names.removeIf(name -> value(was, name).sameBytes(value(now, name)));
    return names;
  }

  private static Value value(Doc options, String name) {
    Value value = (options.has(name) ? options : UNSET).get(name);
    return value.isMissing() ? Value.NULL : value;
  }
}
