// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.lab;

import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The programs of TapDB or MongoDB, as command lines for the hosts of a lab. */
public sealed interface Installation {
  String name();

  /** The beginning of the command line of a server with this much memory. */
  List<String> server(int megabytes);

  /** Copies all data of a server into a directory, as a user of {@code admin}, over TLS. */
  List<String> backup(String server, String user, String password, Path ca, Path directory);

  /**
   * A build of TapDB.
   *
   * @param launcher its path, or an empty string for this checkout's launcher
   */
  record OfTapDb(String launcher) implements Installation {
    @Override
    public String name() {
      return "TapDB";
    }

    @Override
    public List<String> server(int megabytes) {
      List<String> command = NodeUnderTest.command(launcher, "start");
      command.add(Product.TAPDB.memoryOption(megabytes));
      return command;
    }

    @Override
    public List<String> backup(
        String server, String user, String password, Path ca, Path directory) {
      List<String> command = new ArrayList<>(List.of("env", "TAPDB_PASSWORD=" + password));
      command.addAll(NodeUnderTest.command(launcher, "backup"));
      command.addAll(List.of("tapdb://" + server, "--dir", directory.toString(), "-u", user));
      command.addAll(List.of("--authenticationDatabase", "admin", "--tlsCAFile", ca.toString()));
      return command;
    }
  }

  /** MongoDB, whose backup is that of {@code mongodump}. */
  record OfMongoDb(MongoDb programs) implements Installation {
    @Override
    public String name() {
      return "MongoDB";
    }

    @Override
    public List<String> server(int megabytes) {
      return List.of(
          programs.mongod().toString(), "--nounixsocket", programs.memoryOption(megabytes));
    }

    @Override
    public List<String> backup(
        String server, String user, String password, Path ca, Path directory) {
      String uri = "mongodb://" + user + ":" + password + "@" + server + "/?authSource=admin";
      return programs
          .tool("mongodump", "--uri=" + uri, "--ssl", "--sslCAFile=" + ca, "--out=" + directory)
          .command();
    }
  }
}
