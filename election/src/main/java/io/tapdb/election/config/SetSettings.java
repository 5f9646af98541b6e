// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.bson.types.ObjectId;

/**
 * The settings of a set as a whole.
 *
 * @param chainingAllowed whether a secondary may sync from another secondary
 * @param modes named write concerns: for each tag, how many members with distinct values of it must
 *     have a write
 * @param replicaSetId identifies the set; chosen when it is initiated, never changed
 * @param replicas how many voting members with data {@link Spares} keeps the set at; 0 if not set
 */
public record SetSettings(
    boolean chainingAllowed,
    SetTimeouts timeouts,
    Map<String, Map<String, Integer>> modes,
    Optional<ObjectId> replicaSetId,
    int replicas) {
  public static final SetSettings DEFAULT =
      new SetSettings(true, SetTimeouts.DEFAULT, Map.of(), Optional.empty());

  public SetSettings {
    Map<String, Map<String, Integer>> copy = new LinkedHashMap<>();
    modes.forEach(
        (name, counts) -> copy.put(name, Collections.unmodifiableMap(new LinkedHashMap<>(counts))));
    modes = Collections.unmodifiableMap(copy);
  }

  /** Settings without a number of replicas. */
  public SetSettings(
      boolean chainingAllowed,
      SetTimeouts timeouts,
      Map<String, Map<String, Integer>> modes,
      Optional<ObjectId> replicaSetId) {
    this(chainingAllowed, timeouts, modes, replicaSetId, 0);
  }

  public SetSettings withReplicas(int wanted) {
    return new SetSettings(chainingAllowed, timeouts, modes, replicaSetId, wanted);
  }

  public SetSettings withTimeouts(SetTimeouts newTimeouts) {
    return new SetSettings(chainingAllowed, newTimeouts, modes, replicaSetId, replicas);
  }

  public SetSettings withModes(Map<String, Map<String, Integer>> newModes) {
    return new SetSettings(chainingAllowed, timeouts, newModes, replicaSetId, replicas);
  }

  public SetSettings withReplicaSetId(ObjectId id) {
    return new SetSettings(chainingAllowed, timeouts, modes, Optional.of(id), replicas);
  }
}
