// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.types.ObjectId;

/**
 * What a member sends to every other one at intervals, to learn their state and tell its own.
 *
 * @param config {@link ConfigVersion#NONE} if the sender has none
 * @param primaryId the primary that the sender knows, -1 for none
 * @param from the sender's address in its configuration, empty without one
 * @param fromId the sender's id in its configuration, -1 if not listed
 * @param setId the id of the sender's set, if it has a configuration
 * @param checkEmpty whether the sender is about to initiate a set with the receiver
 */
public record HeartbeatRequest(
    String setName,
    ConfigVersion config,
    long term,
    int primaryId,
    String from,
    int fromId,
    Optional<ObjectId> setId,
    boolean checkEmpty) {
  /** The only version of this protocol. */
  private static final int VERSION = 1;

  /** A heartbeat without the id of the set. */
  public HeartbeatRequest(
      String setName, ConfigVersion config, long term, int primaryId, String from, int fromId) {
    this(setName, config, term, primaryId, from, fromId, Optional.empty());
  }

  /** An ordinary heartbeat. */
  public HeartbeatRequest(
      String setName,
      ConfigVersion config,
      long term,
      int primaryId,
      String from,
      int fromId,
      Optional<ObjectId> setId) {
    this(setName, config, term, primaryId, from, fromId, setId, false);
  }

  /** The same heartbeat as the question whether the receiver is free for a new set. */
  public HeartbeatRequest checkingEmpty() {
    return new HeartbeatRequest(setName, config, term, primaryId, from, fromId, setId, true);
  }

  /**
   * Reads a request.
   *
   * @throws MessageException if the document is not a valid request
   */
  public static HeartbeatRequest parse(BsonDocument document) {
    MessageFields fields = new MessageFields(document);
    return new HeartbeatRequest(
        fields.text("replSetHeartbeat"),
        fields.configVersion(),
        fields.int64("term", -1),
        fields.int32("primaryId", -1),
        fields.text("from", "").strip(),
        fields.int32("fromId", -1),
        fields.objectId("replicaSetId"),
        fields.bool("checkEmpty"));
  }

  /** The command to send. */
  public BsonDocument toBson() {
    MessageFields fields =
        MessageFields.empty()
            .put("replSetHeartbeat", setName)
            .put(config)
            .put("hbv", VERSION)
            .put("from", sentFrom())
            .put("fromId", fromId)
            .put("term", term)
            .put("primaryId", primaryId)
            .put("replicaSetId", setId);
    return (checkEmpty ? fields.put("checkEmpty", true) : fields).document();
  }

  /**
   * The sender's address as it is sent. The receiver may ask that address for the configuration,
   * and version 0.1.0 crashes on some host names. Those are sent with a leading space, so that it
   * ignores the address.
   */
  private String sentFrom() {
    boolean fit = HostPort.parse(from).map(ConfigLevel::isUsableByAll).orElse(true);
    return fit ? from : " " + from;
  }
}
