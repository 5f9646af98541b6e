// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.report;

import io.tapdb.document.bson.Doc;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The links of a report in the language of Graphviz, with an arrow from origin to target. */
final class LinkGraph {
  private LinkGraph() {}

  static String of(List<Doc> links) {
    Set<String> nodes = new LinkedHashSet<>();
    StringBuilder edges = new StringBuilder();
    for (Doc link : links) {
      String origin = quoted(link.get("origin").string());
      String target = quoted(target(link));
      nodes.add(origin);
      nodes.add(target);
      edges.append("  ").append(origin).append(" -> ").append(target);
      edges.append(" [").append(attributes(link)).append("];\n");
    }
    StringBuilder text = new StringBuilder("digraph {\n  label=\"Replication Structure\";\n");
    nodes.forEach(node -> text.append("  ").append(node).append(";\n"));
    return text.append(edges).append("}\n").toString();
  }

  /** Collections in {@code local} of different members are different nodes. */
  private static String target(Doc link) {
    String name = link.get("target").string();
    return name.startsWith("local.") ? name + " on " + link.get("member").string() : name;
  }

  private static String attributes(Doc link) {
    String kind = link.get("kind").string();
    boolean isSource = kind.equals("Source");
    String filter = link.has("filter") ? link.get("filter").toString() : "";
    String label = ((isSource ? "" : kind) + " " + filter).strip();
    return "color="
        + (isSource ? "green" : "blue")
        + (label.isEmpty() ? "" : ", label=" + quoted(label))
        + (link.get("state").string().equals("ENABLED") ? "" : ", style=dashed");
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
