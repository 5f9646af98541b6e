// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.Collections;
import java.util.List;

/**
 * What a cluster is recognised by, whichever URI leads to it.
 *
 * @param id of the set or sharded cluster; empty if the login may not read it
 * @param set its name; empty for a sharded cluster
 */
public record Identity(String id, String set, List<String> hosts) {
  /** Reads the stored form. */
  public static Identity of(Doc stored) {
    return new Identity(
        text(stored, "id"), text(stored, "set"), elements(stored, "hosts", Value::string));
  }

  /** The stored form. */
  public Doc toDoc() {
    return doc("id", id, "set", set, "hosts", hosts);
  }

  /** Whether both are the same cluster. */
  public boolean matches(Identity other) {
    return (id.isEmpty() || other.id.isEmpty())
        ? set.equals(other.set) && !Collections.disjoint(hosts, other.hosts)
        : id.equals(other.id);
  }

  /** A URI without login and options. */
  @Override
  public String toString() {
    return "mongodb://" + String.join(",", hosts) + (set.isEmpty() ? "/" : "/?replicaSet=" + set);
  }
}
