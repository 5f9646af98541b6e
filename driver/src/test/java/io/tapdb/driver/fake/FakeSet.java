// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.fake;

import io.tapdb.driver.TapClient;
import io.tapdb.testkit.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.bson.Document;

/**
 * A replica set of {@link FakeServer}s whose primary the test chooses. Documents are not
 * replicated.
 */
public final class FakeSet implements AutoCloseable {
  private final List<FakeServer> members = new ArrayList<>();
  private int setVersion = 1;
  private int term;

  private FakeSet() {}

  /** A set with this many members; the first is the primary. */
  public static FakeSet start(int count) {
    FakeSet set = new FakeSet();
    for (int i = 0; i < count; i++) {
      set.members.add(FakeServer.start());
    }
    for (int i = 0; i < count; i++) {
      set.secondary(i);
      set.member(i).countChanges();
    }
    set.elect(0);
    return set;
  }

  /** One of the members. */
  public FakeServer member(int index) {
    return members.get(index);
  }

  /** The URI of the set; options can be appended. */
  public String uri(String options) {
    return "tapdb://" + addresses(",", "") + "/test?replicaSet=rs0&" + options;
  }

  private String addresses(String separator, String quote) {
    return members.stream()
        .map(member -> quote + member.host() + quote)
        .collect(Collectors.joining(separator));
  }

  /** Makes a member the primary of a new term, without informing the others. */
  public void elect(int index) {
    term++;
    say(
        index,
        "isWritablePrimary: true, secondary: false, electionId: {$oid: '7fffffff"
            + String.format("%016x", term)
            + "'}");
  }

  /** Makes a member a secondary. */
  public void secondary(int index) {
    say(index, "isWritablePrimary: false, secondary: true, electionId: null");
  }

  /**
   * Makes a member a secondary, and waits until the client has heard so. That the client knows of
   * no primary is not enough: after a broken stream, an earlier answer may still be on its way.
   */
  public void stepDownFor(TapClient client, int index) {
    secondary(index);
    String host = member(index).host();
    Eventually.until(
        "the client knows that " + host + " is a secondary",
        () ->
            client.topology().getList("servers", Document.class).stream()
                .filter(server -> server.getString("host").equals(host))
                .anyMatch(server -> server.getString("type").equals("RSSecondary")));
  }

  private void say(int index, String fields) {
    member(index)
        .hello(
            "{setName: 'rs0', setVersion: "
                + setVersion
                + ", me: '"
                + member(index).host()
                + "', hosts: ["
                + addresses(", ", "'")
                + "], "
                + fields
                + "}");
  }

  /** Adds a member to the configuration, as reported by the primary. */
  public FakeServer add(int primary) {
    members.add(FakeServer.start());
    FakeServer added = members.getLast();
    added.countChanges();
    setVersion++;
    secondary(members.size() - 1);
    say(primary, "isWritablePrimary: true");
    return added;
  }

  /** Removes a member from the configuration, as reported by the primary; it keeps running. */
  public FakeServer remove(int index, int primary) {
    FakeServer removed = members.remove(index);
    setVersion++;
    say(primary < index ? primary : primary - 1, "isWritablePrimary: true");
    return removed;
  }

  @Override
  public void close() {
    members.forEach(FakeServer::close);
  }
}
