// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.port.SetView;
import java.util.List;

/** How a {@link ResumeToken} is written for a client. Both forms are always read. */
public enum TokenForm {
  /** The only one that members before 0.7.0 read, and the one that is stored. */
  PLAIN(""),
  /**
   * After MongoDB's type byte for a timestamp, which connectors check before they read the time.
   */
  TYPED("82");

  final String prefix;

  TokenForm(String prefix) {
    this.prefix = prefix;
  }

  /**
   * The form with which a client can resume on any member.
   *
   * @param dataLevel the feature level of the data, which no member that lacks it serves
   * @param last the form that the client has. It stays while a member has not reported, as after a
   *     restart of this one, so that the client's tokens go on sorting.
   */
  static TokenForm readByAll(Membership member, int dataLevel, TokenForm last) {
    if (dataLevel >= FeatureLevel.TYPED_TOKENS) {
      return TYPED;
    }
    SetView view = member.view();
    for (Member each : view.config().map(SetConfig::members).orElse(List.of())) {
      int level = member.reportedLevels().of(each.host());
      boolean mayBeOld =
          level == ReportedLevels.UNKNOWN_LEVEL ? last == PLAIN : level < FeatureLevel.TYPED_TOKENS;
      if (each.id() != view.core().selfId() && !each.isArbiter() && mayBeOld) {
        return PLAIN;
      }
    }
    return TYPED;
  }

  /** The form of a valid token; plain if there is none. */
  public static TokenForm of(Value token) {
    return token.isDocument() && ResumeToken.isTyped(token.doc().get("_data").string())
        ? TYPED
        : PLAIN;
  }

  public Doc write(ResumeToken token) {
    return new DocWriter(56).put("_data", prefix + token.text()).build();
  }
}
