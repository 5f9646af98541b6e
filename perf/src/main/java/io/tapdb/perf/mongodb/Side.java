// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.tapdb.harness.node.ChildProcess;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.bson.RawBsonDocument;

/** One product's servers and the data that they have. After closing, it can start anew. */
final class Side implements Closeable {
  static final String OURS = "TapDB";
  static final String THEIRS = "MongoDB";
  static final String DATABASE = "bench";

  private final String name;
  private final Product product;
  private final int members;
  private final int memoryMegabytes;
  private final String[] options;
  private final Set<Data> present = new HashSet<>();
  private TemporaryDirectory directory;
  private ServerSet servers;
  private Neighbour neighbour;

  Side(String name, Product product, int members, int memoryMegabytes, String... options) {
    this.options = options.clone();
    this.name = name;
    this.product = product;
    this.members = members;
    this.memoryMegabytes = memoryMegabytes;
  }

  String name() {
    return name;
  }

  /** Does nothing if the servers run. */
  void start() throws IOException {
    if (servers == null) {
      directory = TemporaryDirectory.of("mongodb");
      servers =
          ServerSet.start(
              product, directory.path().resolve(name), members, memoryMegabytes, options);
      servers.awaitHealthy();
    }
  }

  ServerSet servers() {
    return servers;
  }

  /** A second client of the servers, which starts at the first call and ends with them. */
  Neighbour neighbour(Settings settings) throws IOException {
    if (neighbour == null) {
      neighbour = new Neighbour(servers.uri(), settings);
    }
    return neighbour;
  }

  /** The processes that are running. */
  List<ChildProcess> processes() {
    return servers == null
        ? List.of()
        : IntStream.range(0, members)
            .mapToObj(servers::process)
            .filter(ChildProcess::isAlive)
            .toList();
  }

  MongoDatabase database() {
    return servers.client().getDatabase(DATABASE).withWriteConcern(WriteConcern.MAJORITY);
  }

  MongoCollection<RawBsonDocument> collection(Data data) {
    return database().getCollection(data.collection(), RawBsonDocument.class);
  }

  /** Waits for the secondaries, so that their work counts and stays out of the next turn. */
  void catchUp() {
    if (members > 1) {
      servers.awaitApplied();
    }
  }

  /** Starts the servers and creates the data, as far as that is still necessary. */
  void provide(Data data) throws IOException {
    start();
    if (present.add(data)) {
      data.create(this);
      servers.settle();
    }
  }

  /** Measures creating the data, until all members have it; an earlier copy is dropped first. */
  Sample recreate(Data data) throws IOException {
    start();
    if (!present.add(data)) {
      data.drop(this);
      servers.settle();
    }
    Sample sample =
        Meter.time(
            this,
            () -> {
              data.create(this);
              catchUp();
            });
    servers.settle();
    return sample;
  }

  @Override
  public void close() throws IOException {
    present.clear();
    if (neighbour != null) {
      neighbour.close();
      neighbour = null;
    }
    if (servers != null) {
      servers.close();
      servers = null;
    }
    if (directory != null) {
      directory.close();
      directory = null;
    }
  }
}
