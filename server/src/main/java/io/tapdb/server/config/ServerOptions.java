// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import io.tapdb.election.config.MemberList;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings of a node, merged from command line and configuration file.
 *
 * @param setName name of its replica set, empty for a standalone node
 * @param dataDirectory the data directory
 * @param port port to listen on, 0 for any free one
 * @param bindAddress local addresses and names to listen on, separated by commas
 * @param oplogMegabytes size of the oplog, or 0 for the default
 * @param oplogMinRetentionHours minimum time to keep oplog entries, 0 for none
 * @param cacheMegabytes off-heap memory for the cache, or for all data of the memory engine; 0 for
 *     the default
 * @param storageEngine {@code rocksdb} or {@code memory}
 * @param logFile file to append log lines to, or null for standard output
 * @param parameters initial values of server parameters, as text
 * @param security logins and TLS
 * @param members the hosts with which it forms its set
 */
public record ServerOptions(
    String setName,
    Path dataDirectory,
    int port,
    String bindAddress,
    long oplogMegabytes,
    double oplogMinRetentionHours,
    long cacheMegabytes,
    String storageEngine,
    Path logFile,
    Map<String, String> parameters,
    SecurityOptions security,
    MemberList members) {
  public static final int DEFAULT_PORT = 27017;
  public static final String DEFAULT_BIND_ADDRESS = "127.0.0.1";
  public static final String ROCKSDB = "rocksdb";
  public static final String MEMORY = "memory";

  /** Options without a list of members. */
  public ServerOptions(
      String setName,
      Path dataDirectory,
      int port,
      String bindAddress,
      long oplogMegabytes,
      double oplogMinRetentionHours,
      long cacheMegabytes,
      String storageEngine,
      Path logFile,
      Map<String, String> parameters,
      SecurityOptions security) {
    this(
        setName,
        dataDirectory,
        port,
        bindAddress,
        oplogMegabytes,
        oplogMinRetentionHours,
        cacheMegabytes,
        storageEngine,
        logFile,
        parameters,
        security,
        MemberList.NONE);
  }

  /** A copy with another list of members. */
  public ServerOptions withMembers(MemberList other) {
    return new ServerOptions(
        setName,
        dataDirectory,
        port,
        bindAddress,
        oplogMegabytes,
        oplogMinRetentionHours,
        cacheMegabytes,
        storageEngine,
        logFile,
        parameters,
        security,
        other);
  }

  /** Whether the node runs on the memory engine. */
  public boolean isVolatile() {
    return storageEngine.equals(MEMORY);
  }
}
