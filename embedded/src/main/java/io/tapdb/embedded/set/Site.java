// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.set;

import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.engine.io.FileTrees;
import io.tapdb.oplog.io.DurableDirectories;
import io.tapdb.server.config.DataDirectory;
import io.tapdb.server.config.ServerOptions;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The directory and the ports of a set. Nothing is written until both are known to be free. */
final class Site implements AutoCloseable {
  private static final String FILE = "embedded.properties";

  /** Only Linux lets a node listen on a bound port, and refuses connections while none does. */
  private static final boolean HOLDS_PORTS = System.getProperty("os.name").equals("Linux");

  private final EmbeddedOptions options;
  private final List<Integer> ports = new ArrayList<>();

  /** They keep the system from giving away the port of a member that is down. */
  private final List<SocketChannel> holders = new ArrayList<>();

  private Path directory;
  private boolean isNew = true;

  Site(EmbeddedOptions options) throws IOException {
    this.options = options;
    this.directory = options.directory();
    try {
      List<Integer> wanted = isUsed(directory) ? storedPorts() : options.ports();
      for (int member = 0; member < options.members(); member++) {
        ports.add(hold(wanted.isEmpty() ? 0 : wanted.get(member)));
      }
      if (isNew) {
        create();
      }
    } catch (IOException refused) {
      close();
      throw refused;
    }
    if (!HOLDS_PORTS) {
      releasePorts();
    }
  }

  private static boolean isUsed(Path directory) throws IOException {
    if (directory == null || !Files.exists(directory)) {
      return false;
    }
    if (!Files.isDirectory(directory)) {
      throw new IOException(directory + " is not a directory");
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isPresent();
    }
  }

  private List<Integer> storedPorts() throws IOException {
    isNew = false;
    Properties stored = new Properties();
    if (Files.exists(directory.resolve(FILE))) {
      stored.load(new StringReader(Files.readString(directory.resolve(FILE))));
    }
    String listed = stored.getProperty("ports", "");
    if (!listed.matches("\\d{1,5}(,\\d{1,5})*")) {
      throw new IOException(directory + " is neither empty nor that of an embedded set");
    }
    List<Integer> found = Stream.of(listed.split(",")).map(Integer::valueOf).toList();
    requireSame("name", stored.getProperty("name"), options.name());
    requireSame("number of members", found.size(), options.members());
    requireSame("list of ports", found, options.ports().isEmpty() ? found : options.ports());
    for (int member = 0; member < found.size(); member++) {
      String user = Files.exists(data(member)) ? DataDirectory.processUsing(data(member)) : null;
      if (user != null) {
        throw new IOException(directory + " is in use by a set in process " + user);
      }
    }
    return found;
  }

  private void requireSame(String what, Object stored, Object wanted) throws IOException {
    if (!wanted.equals(stored)) {
      throw new IOException(
          directory + " belongs to another set: its " + what + " is " + stored + ", not " + wanted);
    }
  }

  @SuppressWarnings("AddressSelection") // the loopback address of the JVM may be that of IPv6
  private int hold(int port) throws IOException {
    SocketChannel holder = SocketChannel.open();
    holders.add(holder);
    try {
      holder.setOption(StandardSocketOptions.SO_REUSEADDR, true);
      holder.bind(new InetSocketAddress(ServerOptions.DEFAULT_BIND_ADDRESS, port));
    } catch (IOException taken) {
      String whose = isNew ? "" : ", which the set in " + directory + " has";
      throw new IOException(
          "cannot listen on port " + port + whose + ": " + taken.getMessage(), taken);
    }
    return ((InetSocketAddress) holder.getLocalAddress()).getPort();
  }

  private void create() throws IOException {
    if (isTemporary()) {
      directory = Files.createTempDirectory("tapdb-");
      return;
    }
    String listed = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
    Files.writeString(
        DurableDirectories.createPrivate(directory).resolve(FILE),
        "name=" + options.name() + "\nports=" + listed + "\n",
        StandardOpenOption.CREATE_NEW,
        StandardOpenOption.SYNC);
  }

  boolean isNew() {
    return isNew;
  }

  boolean isTemporary() {
    return options.directory() == null;
  }

  Path directory() {
    return directory;
  }

  Path data(int member) {
    return directory.resolve("member" + member);
  }

  Path log(int member) {
    return directory.resolve("member" + member + ".log");
  }

  int port(int member) {
    return ports.get(member);
  }

  private void releasePorts() throws IOException {
    for (SocketChannel holder : holders) {
      holder.close();
    }
  }

  @Override
  public void close() throws IOException {
    releasePorts();
    if (isTemporary() && directory != null) {
      FileTrees.delete(directory);
    }
  }
}
