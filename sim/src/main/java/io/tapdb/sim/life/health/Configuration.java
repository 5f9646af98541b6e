// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.health;

import io.tapdb.sim.life.model.Reply;
import java.util.List;
import java.util.function.Predicate;

/** The configuration of a set, as {@code replSetGetConfig} shows it. */
public record Configuration(long version, long electionTimeoutMillis, List<Member> members) {
  /** One entry of {@code members}. */
  public record Member(
      String host, boolean votes, boolean hasData, boolean isElectable, boolean isDelayed) {
    public boolean isDataVoter() {
      return votes && hasData;
    }
  }

  public static Configuration of(Reply reply) {
    return new Configuration(
        reply.number("config.version"),
        reply.number("config.settings.electionTimeoutMillis"),
        reply.documents("config.members").stream()
            .map(member -> member(new Reply(reply.host(), member)))
            .toList());
  }

  private static Member member(Reply fields) {
    return new Member(
        fields.get("host").string(),
        fields.number("votes") > 0,
        !fields.isTrue("arbiterOnly"),
        fields.number("priority") > 0,
        fields.number("secondaryDelaySecs") > 0);
  }

  public List<String> hosts() {
    return hosts(member -> true);
  }

  public List<String> hosts(Predicate<Member> which) {
    return members.stream().filter(which).map(Member::host).toList();
  }

  /** Whether these hosts are enough to elect a primary and to commit its writes. */
  public boolean canServeWith(Predicate<String> hosts) {
    return canElectWith(hosts) && canCommitWith(hosts);
  }

  boolean canElectWith(Predicate<String> hosts) {
    return count(Member::isElectable, hosts) > 0 && count(Member::votes, hosts) >= voteMajority();
  }

  /** Whether these hosts are enough for {@code w: "majority"}. */
  public boolean canCommitWith(Predicate<String> hosts) {
    return count(Member::isDataVoter, hosts)
        >= Math.min(voteMajority(), hosts(Member::isDataVoter).size());
  }

  private int voteMajority() {
    return hosts(Member::votes).size() / 2 + 1;
  }

  private long count(Predicate<Member> which, Predicate<String> among) {
    return hosts(which).stream().filter(among).count();
  }
}
