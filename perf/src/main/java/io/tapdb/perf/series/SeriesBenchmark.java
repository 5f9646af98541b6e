// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.series;

import com.mongodb.client.MongoCollection;
import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.perf.load.Alternation;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.product.Answer;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.bson.Document;
import org.bson.RawBsonDocument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures time series collections in turns on TapDB and MongoDB, through MongoDB's driver. */
@Command(
    name = "series",
    description =
        "Measures time series in a set of three, next to the mongod that TAPDB_MONGOD names.",
    mixinStandardHelpOptions = true)
public final class SeriesBenchmark implements Callable<Integer> {
  private static final double SPACE_GOAL = 0.8;
  private static final double SPEED_GOAL = 1.5;
  private static final String OURS = "TapDB";
  private static final String THEIRS = "MongoDB";
  private static final String PRICES = "prices";

  private static final Document NEWEST_FIRST = new Document(Prices.META, 1).append(Prices.TIME, -1);

  private enum Data {
    DAY,
    TEN_DAYS,
    MANY
  }

  private enum Side {
    TAPDB,
    MONGODB
  }

  @Option(
      names = "--data",
      split = ",",
      description =
          "day or ten_days of 5,000 securities; many: a million series of ten points (default: all)")
  private Set<Data> dataSets = EnumSet.allOf(Data.class);

  @Option(names = "--scale", description = "factor for the number of series (default: 1)")
  private double scale = 1;

  @Option(names = "--sides", split = ",", description = "${COMPLETION-CANDIDATES} (default: both)")
  private Set<Side> sides = EnumSet.allOf(Side.class);

  @Option(names = "--queries", split = ",", description = "${COMPLETION-CANDIDATES} (default: all)")
  private Set<SeriesQuery> queries = EnumSet.allOf(SeriesQuery.class);

  @Option(
      names = "--order",
      description = "a day's prices arrive by minute (default) or by security")
  private Prices.Order order = Prices.Order.MINUTE;

  @Option(names = "--clients", description = "that load at once (default: 4)")
  private int clients = 4;

  @Option(names = "--batch", description = "measurements of an insert (default: 5000)")
  private int batch = 5000;

  @Option(names = "--members", description = "of each set (default: 3)")
  private int members = 3;

  @Option(names = "--memory", description = "megabytes of each member (default: 3072)")
  private int memory = 3072;

  @Option(names = "--warm-up", description = "seconds of each query that do not count (default: 3)")
  private double warmUp = 3;

  @Option(names = "--pairs", description = "pairs of intervals that are compared (default: 5)")
  private int pairs = 5;

  @Option(names = "--seconds", description = "least length of an interval (default: 0.5)")
  private double seconds = 0.5;

  @Mixin private final ReportOptions options = new ReportOptions();

  private final SplittableRandom random = new SplittableRandom(1);
  private Report report;

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("series");
    Map<String, Product> products = new LinkedHashMap<>();
    if (sides.contains(Side.TAPDB)) {
      products.put(OURS, Product.TAPDB);
    }
    if (sides.contains(Side.MONGODB)) {
      MongoDb.installed()
          .ifPresentOrElse(
              mongo -> products.put(THEIRS, mongo),
              () -> report.targets().inconclusive(THEIRS, "a comparison", MongoDb.MISSING));
    }
    for (Data data : dataSets) {
      try (TemporaryDirectory directory = TemporaryDirectory.of("series")) {
        measure(data, products, directory.path());
      }
    }
    return report.conclude();
  }

  private Prices prices(Data data) {
    return switch (data) {
      case DAY -> new Prices(scaled(5000), 1, Prices.WHOLE_DAY);
      case TEN_DAYS -> new Prices(scaled(5000), 10, Prices.WHOLE_DAY);
      case MANY -> new Prices(scaled(1_000_000), 1, 10);
    };
  }

  private int scaled(int series) {
    return (int) Math.ceil(series * scale);
  }

  private void measure(Data data, Map<String, Product> products, Path directory)
      throws IOException, InterruptedException {
    Prices prices = prices(data);
    String title = data.name().toLowerCase(Locale.ROOT) + ": ";
    report.line(
        String.format(
            Locale.ROOT,
            "%s%,d measurements of %,d series, arriving by %s",
            title,
            prices.size(),
            prices.securities(),
            order.name().toLowerCase(Locale.ROOT)));
    List<SeriesSet> sets = new ArrayList<>();
    try {
      Alternation loads = new Alternation();
      Alternation spaces = new Alternation();
      Map<String, Long> before = new LinkedHashMap<>();
      for (Map.Entry<String, Product> each : products.entrySet()) {
        String name = each.getKey();
        SeriesSet set =
            new SeriesSet(
                name,
                each.getValue(),
                ServerSet.start(each.getValue(), directory.resolve(name), members, memory));
        sets.add(set);
        var unused = secondsToLoad(set, "warmUp", new Prices(scaled(1000), 1, Prices.WHOLE_DAY));
        set.compact("warmUp");
        before.put(name, set.space());
        loads.add(name, secondsToLoad(set, PRICES, prices));
        note(title + "load", name, loads, "s");
        spaces.add(name, (set.space() - before.get(name)) / 1e6);
        note(title + "space", name, spaces, "MB");
      }
      judgeSpeed(title + "load", loads);
      judgeSpace(title + "space", spaces);
      for (SeriesQuery query : queries) {
        ask(title + query.text(), query, prices, sets);
      }
      compareCompacted(title + "space after compact", sets, before);
    } finally {
      sets.forEach(set -> set.servers().close());
    }
  }

  /**
   * Right after a load, TapDB's files still hold replaced blocks, and MongoDB's have free space,
   * which is not counted.
   */
  private void compareCompacted(String name, List<SeriesSet> sets, Map<String, Long> before)
      throws IOException {
    Alternation spaces = new Alternation();
    for (SeriesSet set : sets) {
      if (queries.contains(SeriesQuery.LAST)) {
        set.collection(PRICES).dropIndex(NEWEST_FIRST);
      }
      set.compact(PRICES);
      spaces.add(set.name(), (set.space() - before.get(set.name())) / 1e6);
      note(name, set.name(), spaces, "MB");
    }
    judgeSpace(name, spaces);
  }

  private void judgeSpace(String name, Alternation spaces) {
    if (spaces.has(OURS) && spaces.has(THEIRS)) {
      report
          .targets()
          .atMost(name + " to MongoDB's", SPACE_GOAL, spaces.ratio(OURS, THEIRS).median(), "");
    }
  }

  /** A load is one turn and ends in the data files, so that no side leaves work for later. */
  private double secondsToLoad(SeriesSet set, String collection, Prices prices) {
    set.create(collection);
    long from = System.nanoTime();
    set.insert(
        collection,
        IntStream.range(0, clients)
            .mapToObj(client -> prices.share(client, clients, order))
            .toList(),
        batch);
    set.servers().settle();
    return (System.nanoTime() - from) / 1e9;
  }

  private void ask(String name, SeriesQuery query, Prices prices, List<SeriesSet> sets)
      throws IOException, InterruptedException {
    Set<Answer> answers = new LinkedHashSet<>();
    Alternation turns = new Alternation();
    for (SeriesSet set : sets) {
      MongoCollection<RawBsonDocument> collection = set.collection(PRICES);
      if (query == SeriesQuery.LAST) {
        // MongoDB needs it to read one bucket of each series; neither load nor space pays for it
        collection.createIndex(NEWEST_FIRST);
      }
      Runnable once = () -> query.on(collection, prices, random).forEach(row -> {});
      long from = System.nanoTime();
      answers.add(Answer.of(query.on(collection, prices, new SplittableRandom(1))));
      while (System.nanoTime() - from < warmUp * 1e9) {
        once.run();
      }
      turns.with(set.name(), () -> meanMillis(once));
    }
    boolean agree = answers.size() <= 1 && answers.stream().allMatch(answer -> answer.rows() > 0);
    report.targets().condition(name + ", the same answer", agree, answers.toString());
    turns.run(pairs).sides().forEach(side -> note(name, side, turns, "ms"));
    judgeSpeed(name, turns);
  }

  private double meanMillis(Runnable query) {
    long from = System.nanoTime();
    int asked = 0;
    do {
      query.run();
      asked++;
    } while (System.nanoTime() - from < seconds * 1e9);
    return (System.nanoTime() - from) / 1e6 / asked;
  }

  private void note(String name, String side, Alternation turns, String unit) {
    double value = turns.median(side);
    report.line(String.format(Locale.ROOT, "%-42s %-8s %,12.3f %s", name, side, value, unit));
    report.add(
        new Document("name", name)
            .append("side", side)
            .append("value", value)
            .append("unit", unit));
  }

  private void judgeSpeed(String name, Alternation times) {
    if (times.has(OURS) && times.has(THEIRS)) {
      times
          .ratio(THEIRS, OURS)
          .judgeAtLeast(report.targets(), name + ", speed to MongoDB's", SPEED_GOAL);
    }
  }
}
