// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.election.config.ConfigRefusedException;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import java.util.Optional;
import org.bson.BsonDocument;
import org.bson.types.ObjectId;

/**
 * What a node tells another one that looks for its set.
 *
 * @param processId different at each start of the process
 * @param listed the members that it was started with
 * @param hasData whether its oplog has an entry
 * @param featureLevel the highest that it supports; 0 from versions that do not say
 * @param config the configuration that it has in force
 */
public record NodeReport(
    ObjectId processId,
    String setName,
    MemberList listed,
    Stage stage,
    boolean hasData,
    int featureLevel,
    Optional<SetConfig> config) {
  /** The command that asks for it. */
  public static final String COMMAND = "_replSetSurvey";

  /** How far a node is on its way into a set. */
  public enum Stage {
    /** It has no configuration, and none is on its way to it. */
    FREE,
    /** It has, fetches or makes a configuration. */
    BOUND,
    /** It is in a configuration that its primary and a majority have. */
    SETTLED,
    /** It accepts writes. */
    PRIMARY
  }

  /** What tells its set from another of the same name. */
  public Optional<ObjectId> setId() {
    return config.flatMap(known -> known.settings().replicaSetId());
  }

  public BsonDocument toBson() {
    MessageFields fields =
        MessageFields.empty()
            .put("processId", Optional.of(processId))
            .put("set", setName)
            .put("members", listed.toString())
            .put("stage", stage.name())
            .put("hasData", hasData)
            .put("featureLevel", featureLevel);
    config.ifPresent(known -> fields.put("config", known.toBson()));
    return fields.document();
  }

  /**
   * Reads a report.
   *
   * @throws MessageException if it is malformed
   */
  public static NodeReport parse(BsonDocument document) {
    MessageFields fields = new MessageFields(document);
    String listed = fields.text("members");
    try {
      return new NodeReport(
          fields
              .objectId("processId")
              .orElseThrow(() -> new MessageException("'processId' is missing")),
          fields.text("set"),
          listed.isEmpty() ? MemberList.NONE : MemberList.parse(listed),
          Stage.valueOf(fields.text("stage")),
          fields.bool("hasData"),
          fields.int32("featureLevel", 0),
          fields.inner("config").map(SetConfig::parse));
    } catch (IllegalArgumentException | ConfigRefusedException malformed) {
      throw new MessageException("its report cannot be read: " + malformed.getMessage());
    }
  }
}
