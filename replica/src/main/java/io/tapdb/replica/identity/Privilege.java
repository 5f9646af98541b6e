// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

/** An action together with the kind of resource it is for. */
public record Privilege(Action action, Resource resource) {
  /** What an action can be allowed on. */
  public enum Resource {
    /** A collection that the request names. */
    COLLECTION,
    /** The database that the request is sent to. */
    DATABASE,
    /** The node or its set as a whole. */
    CLUSTER
  }
}
