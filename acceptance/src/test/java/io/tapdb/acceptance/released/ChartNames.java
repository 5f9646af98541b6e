// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.bson.Document;

/**
 * The values that the schema of the Helm chart accepts, with the choices of those that have some.
 */
final class ChartNames {
  private ChartNames() {}

  static Set<String> today() throws IOException {
    String schema = Files.readString(Released.ROOT.resolve("dist/helm/tapdb/values.schema.json"));
    Set<String> names = new TreeSet<>();
    add("", Document.parse(schema), names);
    return names;
  }

  private static void add(String prefix, Document schema, Set<String> names) {
    Document properties = schema.get("properties", new Document());
    for (String name : properties.keySet()) {
      Document value = properties.get(name, Document.class);
      names.add(prefix + name);
      value
          .getList("enum", Object.class, List.of())
          .forEach(choice -> names.add(prefix + name + "=" + choice));
      add(prefix + name + ".", value, names);
    }
  }
}
