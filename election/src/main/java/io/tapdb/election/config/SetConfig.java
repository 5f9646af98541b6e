// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.bson.BsonDocument;

/**
 * The configuration of a replica set: its members and settings.
 *
 * <p>The record itself checks nothing; {@link ConfigRules} says whether it is valid.
 *
 * @param name the name of the set, {@code _id} in its document
 * @param members in the order that gives each member its index
 * @param majorityJournals whether a majority write waits for the disk if its write concern does not
 *     say
 */
public record SetConfig(
    String name,
    ConfigVersion version,
    List<Member> members,
    SetSettings settings,
    boolean majorityJournals) {

  public SetConfig {
    // one class of list for any size, so that code compiled in a rehearsal fits the real set
    members = members.stream().toList();
  }

  /** The first configuration of a set, with default settings. */
  public static SetConfig of(String name, List<Member> members) {
    ConfigVersion first = new ConfigVersion(1, ConfigVersion.NO_TERM);
    return new SetConfig(name, first, members, SetSettings.DEFAULT, true);
  }

  /**
   * Reads a configuration as users write and members store it.
   *
   * @throws ConfigRefusedException if a field is missing, unknown or of the wrong type
   */
  public static SetConfig parse(BsonDocument document) {
    return ConfigReader.read(document);
  }

  /** The document that members store and send each other. */
  public BsonDocument toBson() {
    return new ConfigWriter(true).write(this);
  }

  /** The document that users see. */
  public BsonDocument toPublicBson() {
    return new ConfigWriter(false).write(this);
  }

  public SetConfig withVersion(ConfigVersion newVersion) {
    return new SetConfig(name, newVersion, members, settings, majorityJournals);
  }

  public SetConfig withMembers(List<Member> newMembers) {
    return new SetConfig(name, version, newMembers, settings, majorityJournals);
  }

  public SetConfig withSettings(SetSettings newSettings) {
    return new SetConfig(name, version, members, newSettings, majorityJournals);
  }

  public Optional<Member> byId(int id) {
    for (Member member : members) {
      if (member.id() == id) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  public Optional<Member> byHost(HostPort host) {
    return members.stream().filter(member -> member.host().equals(host)).findFirst();
  }

  public List<Member> voters() {
    return members.stream().filter(Member::isVoter).toList();
  }

  /** The voters that hold data. */
  public List<Member> dataVoters() {
    return members.stream().filter(Member::isDataVoter).toList();
  }

  public List<Member> electable() {
    return members.stream().filter(Member::isElectable).toList();
  }

  public int voterCount() {
    return count(Member::isVoter);
  }

  /** How many votes elect a primary. */
  public int voteMajority() {
    return voterCount() / 2 + 1;
  }

  /** On how many data-bearing voters an entry must be durable to be committed. */
  public int writeMajority() {
    return Math.min(voteMajority(), count(Member::isDataVoter));
  }

  /** Called for every entry, so it allocates neither a list nor a stream. */
  private int count(Predicate<Member> kind) {
    int found = 0;
    for (int i = 0; i < members.size(); i++) {
      found += kind.test(members.get(i)) ? 1 : 0;
    }
    return found;
  }

  /**
   * Whether the implicit default write concern is majority. With arbiters it is so only if the
   * data-bearing voters still form a majority when one of them is down. Newly added members count
   * here, so that the default does not get weaker while a member is replaced.
   */
  public boolean impliesMajorityWrites() {
    int voters = 0;
    int data = 0;
    for (Member member : members) {
      if (member.options().votes() > 0) {
        voters++;
        data += member.isArbiter() ? 0 : 1;
      }
    }
    return data == voters || data > voters / 2 + 1;
  }

  /** Two voters that hold data, and one that does not. */
  public boolean isPrimarySecondaryArbiter() {
    return voterCount() == 3 && count(Member::isDataVoter) == 2;
  }

  /** This configuration as it will be once all newly added members have caught up. */
  public SetConfig asConfigured() {
    return withMembers(members.stream().map(member -> member.withNewlyAdded(false)).toList());
  }
}
