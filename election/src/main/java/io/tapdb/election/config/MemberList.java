// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The hosts that a node was told are the members of its set, in the order given. */
public record MemberList(List<HostPort> hosts) {
  /** The list of a node whose set is initiated and changed by hand only. */
  public static final MemberList NONE = new MemberList(List.of());

  private static final Pattern HOST = Pattern.compile("[\\w.:%-]+");

  public MemberList {
    hosts = List.copyOf(hosts);
  }

  /**
   * Reads addresses that are separated by commas.
   *
   * @throws IllegalArgumentException if no set can have these members; the message continues a
   *     sentence that begins with the name of the option
   */
  public static MemberList parse(String text) {
    require(
        !text.strip().matches("\\d+"),
        "takes the members' addresses, HOST:PORT separated by commas, not their number;"
            + " tapdb cluster start --members N starts a set on this machine");
    List<HostPort> hosts = new ArrayList<>();
    for (String entry : text.split(",", -1)) {
      HostPort host = HostPort.parse(entry.strip()).orElse(null);
      require(
          host != null && HOST.matcher(host.host()).matches(),
          "takes HOST:PORT separated by commas, not '"
              + entry.strip().replaceAll("\\s", " ")
              + "'");
      require(!host.isWildcard(), "names " + host + ", to which nobody can connect");
      require(!hosts.contains(host), "names " + host + " twice");
      hosts.add(host);
      require(
          hosts.size() <= ConfigRules.MAX_MEMBERS,
          "takes at most " + ConfigRules.MAX_MEMBERS + " members");
      require(
          host.isLocalhost() == hosts.getFirst().isLocalhost(),
          "names "
              + hosts.getFirst()
              + " and "
              + host
              + ", but other machines cannot reach localhost");
    }
    return new MemberList(hosts);
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /** The hosts of a configuration. */
  public static MemberList of(SetConfig config) {
    return new MemberList(config.members().stream().map(Member::host).toList());
  }

  public boolean isEmpty() {
    return hosts.isEmpty();
  }

  public boolean has(HostPort host) {
    return hosts.contains(host);
  }

  /** Whether both name the same hosts, in whatever order. */
  public boolean agreesWith(MemberList other) {
    return Set.copyOf(hosts).equals(Set.copyOf(other.hosts));
  }

  /** The configuration of a new set, in which the founder and the first of the others vote. */
  public SetConfig firstConfig(String setName, HostPort founder) {
    int leading = ConfigRules.MAX_VOTERS - (isAmongVoters(founder) ? 0 : 1);
    List<Member> members = new ArrayList<>();
    for (HostPort host : hosts) {
      members.add(member(members.size(), host, members.size() < leading || host.equals(founder)));
    }
    return SetConfig.of(setName, members);
  }

  /** The proposal that adds a listed host to a set, and changes nothing else. */
  public SetConfig adding(HostPort host, SetConfig present) {
    SetConfig configured = present.asConfigured();
    int id = configured.members().stream().mapToInt(Member::id).max().orElseThrow() + 1;
    List<Member> members = new ArrayList<>(configured.members());
    members.add(
        member(id, host, isAmongVoters(host) && configured.voterCount() < ConfigRules.MAX_VOTERS));
    ConfigVersion version = present.version();
    return configured
        .withMembers(members)
        .withVersion(new ConfigVersion(version.version() + 1, version.term()));
  }

  private boolean isAmongVoters(HostPort host) {
    return hosts.indexOf(host) < ConfigRules.MAX_VOTERS;
  }

  private static Member member(int id, HostPort host, boolean votes) {
    return Member.of(id, host, votes ? MemberOptions.ORDINARY : MemberOptions.NON_VOTING);
  }

  /** The list as {@link #parse} reads it. */
  @Override
  public String toString() {
    return hosts.stream().map(HostPort::toString).collect(Collectors.joining(","));
  }
}
