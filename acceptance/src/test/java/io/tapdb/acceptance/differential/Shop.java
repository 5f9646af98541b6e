// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonDouble;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Collections that are large and skewed enough for plans to matter. */
final class Shop {
  /** No two orders, archived or not, have the same value in one of these. */
  static final Set<String> UNIQUE = Set.of("_id", "at");

  /** A quarter of the orders, or more, have the same value in one of these. */
  static final Set<String> FEW_VALUES =
      Set.of("tenant", "status", "kind", "active", "deleted", "coupon", "locked", "address.city");

  static final Set<String> NUMBERS =
      Set.of("_id", "tenant", "kind", "user", "total", "address.zip");

  /** Different values of these can be equal in a sort. Requests rename any field to y. */
  static final Pattern MAY_BE_ARRAY = Pattern.compile("(tags|scores|items|mixed|y).*");

  static final List<BsonDocument> VIEWS =
      Values.parseAll(
          """
          {create: 'living', viewOn: 'orders', pipeline: [{$match: {deleted: null}}]},
          {create: 'shaped', viewOn: 'orders', pipeline: [{$addFields: {town: '$address.city',
            twice: {$multiply: ['$total', 2]}}}, {$project: {email: 0}}]},
          {create: 'united', viewOn: 'orders', pipeline: [{$unionWith: 'archive'}]}""");

  /** The least number of orders. Beyond 16,000 a trial no longer sees the whole of a query. */
  private static final int ORDERS = Integer.getInteger("orders", 3000);

  private static final int USERS = 200;
  private static final int ARCHIVED = 600;
  private static final long START_MILLIS = 1_600_000_000_000L;
  private static final List<String> STATUSES = List.of("paid", "sent", "new", "held", "failed");
  private static final List<String> NAMES =
      List.of("ann", "Ann", "anna", "bob", "ANN", "idp|", "zoe.");
  private static final List<String> CITIES =
      List.of("Rome", "Oslo", "Bern", "oslo", "Lima", "Kyiv");

  private final RandomGenerator random;
  private final Map<String, List<BsonDocument>> collections = new TreeMap<>();

  Shop(RandomGenerator random) {
    this.random = random;
    int orders = random.nextInt(ORDERS, ORDERS * 5 / 3 + 1);
    collections.put("orders", IntStream.range(0, orders).mapToObj(this::order).toList());
    collections.put(
        "archive", IntStream.range(orders, orders + ARCHIVED).mapToObj(this::order).toList());
    collections.put("users", IntStream.range(0, USERS).mapToObj(this::user).toList());
  }

  Map<String, List<BsonDocument>> collections() {
    return collections;
  }

  private BsonDocument order(int id) {
    BsonDocument order =
        new BsonDocument("_id", new BsonInt32(id))
            .append("tenant", new BsonInt32(oneIn(4) ? skewed(60) : 0))
            .append("status", new BsonString(STATUSES.get(rare(STATUSES.size(), 5))))
            .append("kind", below(4))
            .append("user", oneIn(100) ? BsonNull.VALUE : below(USERS))
            .append("at", date(id))
            .append("total", new BsonInt32(skewed(2000)))
            .append("name", new BsonString(any(NAMES) + random.nextInt(400)))
            .append("email", new BsonString("u" + scattered(id) + "@example.org"))
            .append("active", BsonBoolean.valueOf(!oneIn(50)))
            .append("deleted", oneIn(100) ? date(id + 100) : BsonNull.VALUE)
            .append("scores", several(3, () -> below(1000)))
            .append("items", several(2, this::item));
    if (oneIn(60)) {
      order.put("coupon", oneIn(8) ? BsonNull.VALUE : new BsonString("c" + skewed(30)));
    }
    if (!oneIn(3)) {
      order.put("locked", oneIn(10) ? date(id + 10) : BsonNull.VALUE);
    }
    if (!oneIn(40)) {
      order.put("tags", tags());
    }
    if (!oneIn(30)) {
      order.put("address", new BsonDocument("city", city()).append("zip", below(500)));
    }
    if (!oneIn(20)) {
      order.put("mixed", mixed());
    }
    return order;
  }

  private BsonDocument user(int id) {
    return new BsonDocument("_id", new BsonInt32(id))
        .append("tenant", new BsonInt32(skewed(60)))
        .append("name", new BsonString(any(NAMES) + random.nextInt(400)))
        .append("city", city())
        .append("friends", several(3, () -> below(USERS)));
  }

  /** Far from the order of the ids, and different for each. */
  private static int scattered(int id) {
    int rest = id % 10_007;
    return id - rest + rest * 7919 % 10_007;
  }

  /** Nearly in the order of the ids, and different for each. */
  private BsonValue date(int id) {
    return new BsonDateTime(START_MILLIS + (id + random.nextLong(20)) * 60_000 + id);
  }

  private BsonValue city() {
    return new BsonString(CITIES.get(rare(CITIES.size(), 3)));
  }

  private BsonValue item() {
    return new BsonDocument("sku", new BsonString("s" + skewed(300))).append("qty", below(50));
  }

  private BsonValue tags() {
    BsonArray tags = several(2, () -> new BsonString("t" + skewed(150)));
    if (!oneIn(8)) {
      tags.add(new BsonString("stock"));
    }
    return tags;
  }

  private BsonValue mixed() {
    return switch (random.nextInt(100)) {
      case 0 -> BsonNull.VALUE;
      case 1 -> new BsonString("m" + random.nextInt(10));
      case 2 -> new BsonDouble(random.nextInt(200) / 2.0);
      case 3 -> new BsonInt64(random.nextInt(100));
      case 4 -> new BsonDocument("x", below(5));
      case 5 -> several(2, () -> oneIn(4) ? BsonNull.VALUE : below(100));
      case 6 -> BsonBoolean.TRUE;
      default -> below(100);
    };
  }

  private BsonArray several(int max, Supplier<BsonValue> element) {
    return new BsonArray(Stream.generate(element).limit(random.nextInt(max + 1)).toList());
  }

  private BsonValue below(int bound) {
    return new BsonInt32(random.nextInt(bound));
  }

  /** Each order of magnitude is as likely as the others. */
  private int skewed(int bound) {
    return (int) StrictMath.pow(bound + 1, random.nextDouble()) - 1;
  }

  /** Each number is so many times rarer than the one before it. */
  private int rare(int bound, int times) {
    int number = 0;
    while (number < bound - 1 && oneIn(times)) {
      number++;
    }
    return number;
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private String any(List<String> words) {
    return words.get(random.nextInt(words.size()));
  }
}
