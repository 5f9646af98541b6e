// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bson.Document;
import org.bson.json.JsonParseException;

/**
 * The members of a local set; stored in its directory at the first start.
 *
 * @param members number of members, including the arbiter
 * @param arbiter whether the last member is one
 * @param basePort port of the first member; the others follow
 * @param parameters server parameters of all members, by name
 * @param auth whether access control is on
 * @param spares number of spare members, which come after the others
 * @param memory the value of {@code --memoryMB} for data-bearing members; empty for none
 * @param tls whether the members require TLS
 */
public record Layout(
    int members,
    boolean arbiter,
    int basePort,
    Map<String, String> parameters,
    boolean auth,
    int spares,
    String memory,
    boolean tls) {
  /** Name of every set created here. */
  public static final String SET = "rs0";

  /** Address that the members listen on. */
  static final String ADDRESS = "127.0.0.1";

  private static final String FILE = "cluster.json";

  /** A layout whose members have the default memory, and no TLS. */
  public Layout(
      int members,
      boolean arbiter,
      int basePort,
      Map<String, String> parameters,
      boolean auth,
      int spares) {
    this(members, arbiter, basePort, parameters, auth, spares, "", false);
  }

  /** A layout without spares. */
  public Layout(
      int members, boolean arbiter, int basePort, Map<String, String> parameters, boolean auth) {
    this(members, arbiter, basePort, parameters, auth, 0);
  }

  /** A layout without spares and without access control. */
  public Layout(int members, boolean arbiter, int basePort, Map<String, String> parameters) {
    this(members, arbiter, basePort, parameters, false);
  }

  /** The number of processes: members and spares. */
  int nodes() {
    return members + spares;
  }

  /** Ports of the members and spares, in order. */
  List<Integer> ports() {
    List<Integer> ports = new ArrayList<>();
    for (int i = 0; i < nodes(); i++) {
      ports.add(basePort + i);
    }
    return ports;
  }

  /** Whether the member at this index is the arbiter. */
  boolean isArbiter(int member) {
    return arbiter && member == members - 1;
  }

  /** Whether the member on that port began as a spare. */
  boolean isSpare(int port) {
    return port >= basePort + members;
  }

  /** The URI of the set, without the spares, which are hidden from clients. */
  public String uri(String scheme, String database) {
    String hosts =
        ports().stream()
            .limit(members)
            .map(port -> ADDRESS + ":" + port)
            .collect(Collectors.joining(","));
    return scheme + "://" + hosts + "/" + database + "?replicaSet=" + SET;
  }

  /** The initial replica set configuration. */
  Document configuration() {
    List<Document> rows = new ArrayList<>();
    for (int i = 0; i < nodes(); i++) {
      Document row = new Document("_id", i).append("host", ADDRESS + ":" + (basePort + i));
      if (i >= members) {
        row.append("spare", true);
      }
      rows.add(isArbiter(i) ? row.append("arbiterOnly", true) : row);
    }
    return new Document("_id", SET).append("members", rows);
  }

  /** Reads the layout of the set in a directory, if there is one. */
  static Optional<Layout> read(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      Document kept = Document.parse(Files.readString(file));
      Map<String, String> parameters = new LinkedHashMap<>();
      kept.get("setParameter", Document.class)
          .forEach((name, value) -> parameters.put(name, value.toString()));
      return Optional.of(
          new Layout(
              kept.getInteger("members"),
              kept.getBoolean("arbiter"),
              kept.getInteger("basePort"),
              parameters,
              kept.getBoolean("auth", false),
              kept.getInteger("spares", 0),
              kept.get("memoryMB", ""),
              kept.getBoolean("tls", false)));
    } catch (JsonParseException | NullPointerException | ClassCastException damaged) {
      throw new ClusterFailure(
          "the file " + file + " is damaged; give another --dir, or delete the directory");
    }
  }

  /** Creates a directory that only its owner may enter, unless it exists. */
  static void createPrivate(Path directory) throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  void write(Path directory) throws IOException {
    Document kept =
        new Document("members", members)
            .append("arbiter", arbiter)
            .append("basePort", basePort)
            .append("setParameter", new Document(new LinkedHashMap<>(parameters)));
    if (auth) {
      kept.append("auth", true);
    }
    if (tls) {
      kept.append("tls", true);
    }
    if (spares > 0) {
      kept.append("spares", spares);
    }
    if (!memory.isEmpty()) {
      kept.append("memoryMB", memory);
    }
    createPrivate(directory);
    Files.writeString(directory.resolve(FILE), kept.toJson() + "\n");
  }
}
