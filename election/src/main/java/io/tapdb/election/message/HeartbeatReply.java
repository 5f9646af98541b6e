// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.ConfigRefusedException;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.SetConfig;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.types.ObjectId;

/**
 * The answer to a heartbeat.
 *
 * @param log empty from an arbiter and during initial sync
 * @param config {@link ConfigVersion#NONE} if it has none
 * @param newer its configuration, if the sender's is older
 * @param setId the id of its set, if it has a configuration
 * @param featureLevel the highest feature level it knows; 0 from version 0.1.0, which does not send
 *     it
 */
public record HeartbeatReply(
    String setName,
    Standing standing,
    Optional<LogPositions> log,
    Position committed,
    ConfigVersion config,
    Optional<SetConfig> newer,
    Optional<ObjectId> setId,
    int featureLevel,
    DiskReport disk) {

  private static final String CONFIG = "config";

  /** The field for a configuration that would crash version 0.1.0, which does not read it. */
  private static final String CONFIG_OF_LEVEL = "configOfLevel";

  /** A reply without the id of the set. */
  public HeartbeatReply(
      String setName,
      Standing standing,
      Optional<LogPositions> log,
      Position committed,
      ConfigVersion config,
      Optional<SetConfig> newer) {
    this(setName, standing, log, committed, config, newer, Optional.empty(), 0, DiskReport.NOTHING);
  }

  /** A reply that says nothing about lost disks. */
  public HeartbeatReply(
      String setName,
      Standing standing,
      Optional<LogPositions> log,
      Position committed,
      ConfigVersion config,
      Optional<SetConfig> newer,
      Optional<ObjectId> setId,
      int featureLevel) {
    this(setName, standing, log, committed, config, newer, setId, featureLevel, DiskReport.NOTHING);
  }

  /** The same reply with what it says about lost disks. */
  public HeartbeatReply with(DiskReport said) {
    return new HeartbeatReply(
        setName, standing, log, committed, config, newer, setId, featureLevel, said);
  }

  /** The same reply with that feature level. */
  public HeartbeatReply withFeatureLevel(int level) {
    return new HeartbeatReply(setName, standing, log, committed, config, newer, setId, level, disk);
  }

  /** This reply, without the configuration if the receiver does not support its level. */
  public HeartbeatReply forFeatureLevel(int level) {
    return new HeartbeatReply(
        setName,
        standing,
        log,
        committed,
        config,
        newer.filter(document -> ConfigLevel.of(document) <= level),
        setId,
        featureLevel,
        disk);
  }

  /**
   * The current role of a member.
   *
   * @param primaryId the primary it knows, -1 for none
   * @param electionTime as primary, the timestamp of its first entry; else 0
   * @param syncSource the address of its sync source, empty for none
   * @param electable whether it would run for election
   * @param lastResort whether it leads only while no fully fit member can; versions before 0.9.0
   *     neither send nor read this
   * @param diskFull whether it is out of disk space; also since 0.9.0
   * @param noWayIn whether too few members can connect to it; since 0.10.0
   * @param primaryAnsweredMillisAgo the age of the primary's last answer to it; {@link #NO_ANSWER}
   *     if it has none; also since 0.10.0
   */
  public record Standing(
      MemberState state,
      long term,
      int primaryId,
      long electionTime,
      String syncSource,
      boolean electable,
      boolean lastResort,
      boolean diskFull,
      boolean noWayIn,
      long primaryAnsweredMillisAgo) {
    /** The member cannot tell that the primary runs. */
    public static final long NO_ANSWER = -1;

    /** Of a member that is fully fit. */
    public Standing(
        MemberState state,
        long term,
        int primaryId,
        long electionTime,
        String syncSource,
        boolean electable) {
      this(
          state,
          term,
          primaryId,
          electionTime,
          syncSource,
          electable,
          false,
          false,
          false,
          NO_ANSWER);
    }
  }

  /**
   * Reads a reply.
   *
   * @throws MessageException if the document is not a valid reply
   */
  public static HeartbeatReply parse(BsonDocument document) {
    MessageFields fields = new MessageFields(document);
    Standing standing =
        new Standing(
            MemberState.of(fields.int32("state", MemberState.UNKNOWN.code())),
            fields.int64("term", -1),
            fields.int32("primaryId", -1),
            fields.timestamp("electionTime"),
            fields.text("syncingTo", ""),
            fields.bool("electable"),
            fields.bool("lastResort"),
            fields.bool("diskFull"),
            fields.bool("noWayIn"),
            fields.int64("primaryAnsweredMillisAgo", Standing.NO_ANSWER));
    Optional<LogPositions> log =
        document.containsKey("writtenOpTime")
            ? Optional.of(
                new LogPositions(
                    fields.position("writtenOpTime", "writtenWallTime"),
                    fields.position("opTime", "wallTime"),
                    fields.position("durableOpTime", "durableWallTime")))
            : Optional.empty();
    return new HeartbeatReply(
        fields.text("set"),
        standing,
        log,
        fields.position("lastOpCommitted", "lastCommittedWall"),
        new ConfigVersion(
            fields.int32("v", ConfigVersion.NONE.version()),
            fields.int64("configTerm", ConfigVersion.NONE.term())),
        fields.inner(CONFIG).or(() -> fields.inner(CONFIG_OF_LEVEL)).map(HeartbeatReply::config),
        fields.objectId("replicaSetId"),
        fields.int32("featureLevel", 0),
        DiskReport.read(fields));
  }

  private static SetConfig config(BsonDocument document) {
    try {
      return SetConfig.parse(document);
    } catch (ConfigRefusedException refused) {
      throw new MessageException("'config' is invalid: " + refused.getMessage());
    }
  }

  /** The document to send; the caller adds {@code ok}. */
  public BsonDocument toBson() {
    MessageFields fields =
        MessageFields.empty()
            .put("set", setName)
            .put("state", standing.state().code())
            .put("term", standing.term())
            .put("primaryId", standing.primaryId())
            .put("syncingTo", standing.syncSource())
            .put("electable", standing.electable());
    if (standing.lastResort()) {
      fields.put("lastResort", true);
    }
    if (standing.diskFull()) {
      fields.put("diskFull", true);
    }
    if (standing.noWayIn()) {
      fields.put("noWayIn", true);
    }
    if (standing.primaryAnsweredMillisAgo() != Standing.NO_ANSWER) {
      fields.put("primaryAnsweredMillisAgo", standing.primaryAnsweredMillisAgo());
    }
    if (standing.electionTime() != 0) {
      fields.putTimestamp("electionTime", standing.electionTime());
    }
    log.ifPresent(
        positions ->
            fields
                .put("opTime", "wallTime", positions.applied())
                .put("durableOpTime", "durableWallTime", positions.durable())
                .put("writtenOpTime", "writtenWallTime", positions.written()));
    fields
        .put("lastOpCommitted", "lastCommittedWall", committed)
        .put("v", config.version())
        .put("configTerm", config.term());
    newer.ifPresent(
        document ->
            fields.put(
                ConfigLevel.of(document) == 0 ? CONFIG : CONFIG_OF_LEVEL, document.toBson()));
    if (featureLevel > 0) {
      fields.put("featureLevel", featureLevel);
    }
    disk.write(fields);
    return fields.put("replicaSetId", setId).document();
  }
}
