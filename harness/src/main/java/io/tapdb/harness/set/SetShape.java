// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.Document;

/**
 * The configuration of a test set.
 *
 * @param members number of members, including arbiters
 * @param duties configuration fields of single members, in addition to their addresses
 * @param settings the {@code settings} of the replica set configuration
 * @param oplogMegabytes size of every oplog
 * @param options additional options of every node
 * @param jvmFlags additional JVM flags of every node
 */
public record SetShape(
    int members,
    Map<Integer, Document> duties,
    Document settings,
    int oplogMegabytes,
    List<String> options,
    List<String> jvmFlags) {
  private static final int OPLOG_MEGABYTES = 990;
  private static final int DEFAULT_TIMEOUT_MILLIS = 10_000;

  public SetShape {
    duties = Map.copyOf(duties);
    options = List.copyOf(options);
    jvmFlags = List.copyOf(jvmFlags);
  }

  /** Data-bearing members with default settings. */
  public static SetShape of(int members) {
    return new SetShape(members, Map.of(), new Document(), OPLOG_MEGABYTES, List.of(), List.of());
  }

  /** Returns this shape with further configuration fields for one member. */
  public SetShape withDuty(int member, Document duty) {
    Map<Integer, Document> more = new HashMap<>(duties);
    more.put(member, duty);
    return new SetShape(members, more, settings, oplogMegabytes, options, jvmFlags);
  }

  /** Returns this shape with an arbiter as the last member. */
  public SetShape withArbiter() {
    return withDuty(members - 1, new Document("arbiterOnly", true));
  }

  public boolean hasArbiter() {
    return duties.values().stream().anyMatch(each -> each.getBoolean("arbiterOnly", false));
  }

  /** Returns this shape with another oplog size. */
  public SetShape withOplog(int megabytes) {
    return new SetShape(members, duties, settings, megabytes, options, jvmFlags);
  }

  /** Returns this shape with a replica set setting. */
  public SetShape withSetting(String name, Object value) {
    Document more = new Document(settings).append(name, value);
    return new SetShape(members, duties, more, oplogMegabytes, options, jvmFlags);
  }

  /** Returns this shape with a parameter for every node. */
  public SetShape withParameter(String name, Object value) {
    return withOption("--setParameter", name + "=" + value);
  }

  /** Returns this shape with an option for every node. */
  public SetShape withOption(String name, String value) {
    List<String> more = new ArrayList<>(options);
    more.addAll(List.of(name, value));
    return new SetShape(members, duties, settings, oplogMegabytes, more, jvmFlags);
  }

  /** Returns this shape with this heap and cache for every node. */
  public SetShape withMemory(int heapMegabytes, int cacheMegabytes) {
    return withHeap(heapMegabytes).withOption("--cacheSizeMB", String.valueOf(cacheMegabytes));
  }

  /** Returns this shape with this heap for every node. */
  public SetShape withHeap(int megabytes) {
    return withJvmFlag("-Xmx" + megabytes + "m");
  }

  /** Returns this shape with a JVM flag for every node. */
  public SetShape withJvmFlag(String flag) {
    List<String> more = new ArrayList<>(jvmFlags);
    more.add(flag);
    return new SetShape(members, duties, settings, oplogMegabytes, options, more);
  }

  double electionTimeoutSeconds() {
    return settings.getInteger("electionTimeoutMillis", DEFAULT_TIMEOUT_MILLIS) / 1000.0;
  }

  /**
   * Whether the members need not wait for the election timeout if the primary's process is gone.
   */
  boolean detectsDeadProcess() {
    return !options.contains("enableElectionOnEvidence=false");
  }

  /** The configuration of one member. */
  Document member(int number, String host) {
    Document member = new Document("_id", number).append("host", host);
    member.putAll(duties.getOrDefault(number, new Document()));
    return member;
  }
}
