// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.data.NodeData;
import java.util.List;

/**
 * The feature compatibility version of the set: features of later versions are disabled. It is
 * stored in the replicated data and reloaded once a second. Thread-safe.
 */
public final class Compatibility {
  /** The collection that stores it. */
  public static final Namespace VERSIONS = new Namespace("admin", "system.version");

  /** The {@code _id} of the document that stores it. */
  public static final String ID = "featureCompatibilityVersion";

  /** The known versions, oldest first. */
  public static final List<String> KNOWN = List.of("4.0", "4.2", "4.4", "5.0", "6.0", "7.0", "8.0");

  /** The default. */
  public static final String LATEST = KNOWN.getLast();

  private static final int FLOW_CONTROL_SINCE = KNOWN.indexOf("4.2");

  private final NodeData data;
  private final Parameter<String> version;

  /**
   * The compatibility version of those data.
   *
   * @param shown the read-only parameter that reports it
   */
  public Compatibility(NodeData data, Parameter<String> shown) {
    this.data = data;
    this.version = shown;
  }

  /** The version as far as this node knows. */
  public String version() {
    return version.get();
  }

  /** Writes its section of {@code serverStatus}; a change of version takes no time. */
  public void status(DocWriter into) {
    String[] parts = version().split("\\.", -1);
    into.put("major", Integer.parseInt(parts[0]))
        .put("minor", Integer.parseInt(parts[1]))
        .put("transitioning", 0);
  }

  /** Whether this version has flow control. */
  public boolean allowsFlowControl() {
    return KNOWN.indexOf(version()) >= FLOW_CONTROL_SINCE;
  }

  /** Reloads the stored version; not to be called while the data are closed. */
  public void refresh() {
    var unused = data.use(() -> version.put(read()));
  }

  private String read() {
    FindRequest request = FindRequest.ofSetting(VERSIONS, ID);
    Value named =
        data.engine()
            .reads()
            .findOne(request, false, Operation.UNSTOPPABLE)
            .orElse(Doc.EMPTY)
            .get("version");
    return named.isString() && KNOWN.contains(named.string()) ? named.string() : LATEST;
  }
}
