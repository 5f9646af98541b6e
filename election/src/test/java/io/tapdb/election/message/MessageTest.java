// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.election.VoteRequest;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.Configs;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.MemberOptions;
import io.tapdb.election.config.SetConfig;
import io.tapdb.oplog.OpTime;
import io.tapdb.testkit.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

/** Messages that are converted to documents and back. */
class MessageTest {
  private static OpTime opTime(RandomGenerator random) {
    return random.nextInt(4) == 0
        ? OpTime.NULL
        : OpTime.of(random.nextLong(1L << 32), random.nextInt(), random.nextInt(9));
  }

  private static Position position(RandomGenerator random) {
    OpTime opTime = opTime(random);
    return opTime.equals(OpTime.NULL) ? Position.NONE : new Position(opTime, random.nextLong());
  }

  private static ConfigVersion version(RandomGenerator random) {
    return new ConfigVersion(random.nextInt(-2, 99), random.nextLong(-1, 9));
  }

  private static Optional<ObjectId> setId(RandomGenerator random) {
    return random.nextBoolean()
        ? Optional.empty()
        : Optional.of(new ObjectId(random.nextInt(), random.nextInt(1 << 20)));
  }

  @Test
  void aHeartbeatReadsBackAsItWasWritten() {
    Seeds.forEach(
        50,
        random -> {
          HeartbeatRequest request =
              new HeartbeatRequest(
                  "rs",
                  version(random),
                  random.nextLong(99),
                  random.nextInt(-1, 9),
                  "a:1",
                  3,
                  setId(random));
          assertThat(HeartbeatRequest.parse(request.toBson())).isEqualTo(request);
          MemberState state = MemberState.of(random.nextInt(11));
          HeartbeatReply.Standing standing =
              new HeartbeatReply.Standing(
                  state,
                  random.nextLong(99),
                  2,
                  random.nextLong(),
                  "b:2",
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextBoolean(),
                  random.nextLong(-1, 3));
          HeartbeatReply reply =
              new HeartbeatReply(
                  "rs",
                  standing,
                  random.nextBoolean()
                      ? Optional.empty()
                      : Optional.of(
                          new LogPositions(position(random), position(random), position(random))),
                  position(random),
                  version(random),
                  random.nextBoolean() ? Optional.empty() : Optional.of(Configs.random(random)),
                  setId(random),
                  random.nextInt(3));
          assertThat(HeartbeatReply.parse(reply.toBson())).isEqualTo(reply);
        });
  }

  @Test
  void version010HearsOfNoAddressThatItCannotConnectTo() {
    for (String from : List.of("m1:27017", "tap_4:27017", "10.0.0.256:27017", "")) {
      HeartbeatRequest request =
          new HeartbeatRequest("rs", new ConfigVersion(3, 1), 1, 0, from, 1, Optional.empty());
      BsonDocument sent = request.toBson();
      assertThat(HeartbeatRequest.parse(sent)).isEqualTo(request);
      // it reads the text as it is, and asks only where that is an address
      assertThat(HostPort.parse(sent.getString("from").getValue()).isPresent())
          .isEqualTo(from.startsWith("m1"));
    }
  }

  @Test
  void aReplyTellsVersion010WhatItCanTakeAndNothingElse() {
    SetConfig plain = Configs.ordinary(2);
    SetConfig named =
        plain.withMembers(
            List.of(
                plain.members().getFirst(),
                Member.of(1, new HostPort("tap_4", 27017), MemberOptions.ORDINARY)));
    for (SetConfig newer : List.of(plain, named)) {
      HeartbeatReply sent =
          new HeartbeatReply(
              "rs",
              reply().standing(),
              reply().log(),
              Position.NONE,
              newer.version(),
              Optional.of(newer),
              Optional.empty(),
              1);
      assertThat(HeartbeatReply.parse(sent.toBson())).isEqualTo(sent);
      assertThat(asVersion010(sent.toBson()))
          .isEqualTo(
              newer == plain
                  ? sent.withFeatureLevel(0)
                  : sent.withFeatureLevel(0).forFeatureLevel(0));
      assertThat(sent.forFeatureLevel(0).newer()).isEqualTo(asVersion010(sent.toBson()).newer());
      assertThat(sent.forFeatureLevel(1)).isEqualTo(sent);
    }
  }

  /** Reads a reply as version 0.1.0 does, field by field. */
  private static HeartbeatReply asVersion010(BsonDocument document) {
    MessageFields fields = new MessageFields(document);
    return new HeartbeatReply(
        fields.text("set"),
        new HeartbeatReply.Standing(
            MemberState.of(fields.int32("state", MemberState.UNKNOWN.code())),
            fields.int64("term", -1),
            fields.int32("primaryId", -1),
            fields.timestamp("electionTime"),
            fields.text("syncingTo", ""),
            fields.bool("electable")),
        document.containsKey("writtenOpTime")
            ? Optional.of(
                new LogPositions(
                    fields.position("writtenOpTime", "writtenWallTime"),
                    fields.position("opTime", "wallTime"),
                    fields.position("durableOpTime", "durableWallTime")))
            : Optional.empty(),
        fields.position("lastOpCommitted", "lastCommittedWall"),
        new ConfigVersion(fields.int32("v", -2), fields.int64("configTerm", -1)),
        fields.inner("config").map(SetConfig::parse),
        fields.objectId("replicaSetId"),
        0);
  }

  @Test
  void aVoteReadsBackAsItWasWritten() {
    Seeds.forEach(
        50,
        random -> {
          VoteRequest request =
              new VoteRequest(
                  "rs",
                  random.nextBoolean(),
                  random.nextLong(99),
                  2,
                  version(random),
                  opTime(random));
          VoteMessage question = new VoteMessage(request, random.nextBoolean(), setId(random));
          assertThat(VoteMessage.parse(question.toBson())).isEqualTo(question);
          VoteReply reply = new VoteReply(random.nextLong(99), random.nextBoolean(), "why");
          assertThat(VoteReply.parse(reply.toBson())).isEqualTo(reply);
        });
  }

  @Test
  void whatIsMissingOrOfAnotherKindIsRefused() {
    assertThatThrownBy(() -> HeartbeatRequest.parse(new BsonDocument()))
        .isInstanceOf(MessageException.class)
        .hasMessageContaining("'replSetHeartbeat' is missing");
    BsonDocument wrong = new VoteReply(1, true, "").toBson().append("term", new BsonString("1"));
    assertThatThrownBy(() -> VoteReply.parse(wrong))
        .hasMessageContaining("'term' must be a number");
    BsonDocument far =
        new HeartbeatRequest("rs", ConfigVersion.NONE, 1, 1, "", 1)
            .toBson()
            .append("fromId", new BsonInt64(1L << 40));
    assertThatThrownBy(() -> HeartbeatRequest.parse(far)).hasMessageContaining("out of range");
    for (String field : new String[] {"set", "state", "term", "syncingTo", "electable", "opTime"}) {
      BsonDocument reply = reply().toBson().append(field, new BsonDocument("x", new BsonInt64(1)));
      assertThatThrownBy(() -> HeartbeatReply.parse(reply))
          .as(field)
          .isInstanceOf(MessageException.class);
    }
    BsonDocument config = reply().toBson().append("config", new BsonDocument());
    assertThatThrownBy(() -> HeartbeatReply.parse(config)).hasMessageContaining("'config'");
  }

  private static HeartbeatReply reply() {
    return new HeartbeatReply(
        "rs",
        new HeartbeatReply.Standing(MemberState.SECONDARY, 1, -1, 0, "", true),
        Optional.of(LogPositions.at(new Position(OpTime.of(1, 1, 1), 1))),
        Position.NONE,
        new ConfigVersion(1, 1),
        Optional.empty());
  }

  @Test
  void statesHaveTheirNumbers() {
    for (MemberState state : MemberState.values()) {
      assertThat(MemberState.of(state.code())).isEqualTo(state);
    }
    assertThat(MemberState.of(4)).isEqualTo(MemberState.UNKNOWN);
  }

  @Test
  void ofTwoPositionsTheLaterCounts() {
    Position one = new Position(OpTime.of(1, 1, 1), 5);
    Position two = new Position(OpTime.of(1, 2, 1), 6);
    assertThat(LogPositions.at(one).later(new LogPositions(two, Position.NONE, one)))
        .isEqualTo(new LogPositions(two, one, one));
  }
}
