// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for spare members. A spare replicates like any secondary, without a vote. While a set
 * has fewer voting members with data than {@code settings.replicas}, its primary turns a spare into
 * an ordinary member, one at a time, so that a lost member is replaced without an initial sync.
 *
 * <p>A voter that is down still counts: only an operator knows that it will not return, and says so
 * by removing it.
 */
public final class Spares {
  private Spares() {}

  /** The spares, in the order of the configuration. */
  public static List<Member> of(SetConfig config) {
    return config.members().stream().filter(member -> member.options().spare()).toList();
  }

  /** The voting members with data, including those that vote once they have caught up. */
  public static int replicas(SetConfig config) {
    return config.asConfigured().dataVoters().size();
  }

  /** How many voting members with data the set lacks. */
  public static int missing(SetConfig config) {
    int wanted = config.settings().replicas();
    return wanted == 0 ? 0 : Math.max(0, wanted - replicas(config));
  }

  /** A set that gets a spare without {@code settings.replicas} keeps its present size. */
  static SetConfig withDefaultReplicas(SetConfig config) {
    return config.settings().replicas() != 0 || of(config).isEmpty()
        ? config
        : config.withSettings(config.settings().withReplicas(replicas(config)));
  }

  /**
   * What a primary installs to give a spare a vote; empty if the set lacks no voter, or if {@link
   * ReconfigRules} would refuse an operator that change. Where they allow a new voter only with
   * priority 0, as next to a primary and an arbiter, the spare gets that.
   */
  public static Optional<SetConfig> promote(
      SetConfig present, int spareId, int primaryId, long term) {
    boolean isSpare = of(present).stream().anyMatch(spare -> spare.id() == spareId);
    if (!isSpare || missing(present) == 0 || present.version().version() == Integer.MAX_VALUE) {
      return Optional.empty();
    }
    // one more voter with data never weakens the implicit write concern
    ReconfigRules rules = new ReconfigRules(new ConfigRules(true), false, true, primaryId);
    ConfigVersion version = new ConfigVersion(present.version().version() + 1, term);
    return Stream.of(MemberOptions.ORDINARY, MemberOptions.ORDINARY.withPriority(0))
        .map(options -> with(present, spareId, options).withVersion(version))
        .filter(next -> rules.check(present, next.asConfigured()).isEmpty())
        .findFirst();
  }

  private static SetConfig with(SetConfig config, int id, MemberOptions options) {
    return config.withMembers(
        config.members().stream()
            .map(member -> member.id() == id ? member.withOptions(options) : member)
            .toList());
  }
}
