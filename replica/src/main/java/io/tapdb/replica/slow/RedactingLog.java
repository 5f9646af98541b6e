// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.replica.port.NodeLog;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A log that keeps {@link Secrets} out of its lines, and on request all data of clients: field
 * names, codes and measurements stay.
 *
 * @param isOn whether {@code redactClientLogData} is set
 */
public record RedactingLog(NodeLog to, BooleanSupplier isOn) implements NodeLog {
  private static final Set<String> COMMANDS = Set.of("command", "originatingCommand");

  /** The attributes that hold or quote documents, in any event. */
  private static final Set<String> DATA =
      Set.of("document", "documentId", "_id", "errInfo", "errMsg", "filter", "keyValue");

  /** The components whose errors may quote documents, such as a duplicate key. */
  private static final Set<Component> QUOTING =
      EnumSet.of(
          Component.COMMAND, Component.INDEX, Component.QUERY, Component.TXN, Component.WRITE);

  @Override
  public void write(Event event) {
    Doc shown = Secrets.hide(isOn.getAsBoolean() ? redacted(event) : event.attributes());
    to.write(new Event(event.severity(), event.component(), event.id(), event.message(), shown));
  }

  private static Doc redacted(Event event) {
    DocWriter shown = new DocWriter(event.attributes().length());
    FieldCursor field = event.attributes().fields();
    while (field.next()) {
      String name = field.name();
      if (COMMANDS.contains(name) && field.value().isDocument()) {
        shown.put(name, Secrets.withoutValues(field.value().doc()));
      } else if (DATA.contains(name)
          || (name.equals("error") && QUOTING.contains(event.component()))) {
        Secrets.mask(name, field.value(), shown);
      } else {
        shown.copy(field);
      }
    }
    return shown.build();
  }
}
