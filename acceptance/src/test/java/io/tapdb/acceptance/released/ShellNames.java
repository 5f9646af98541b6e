// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import java.util.Set;
import java.util.TreeSet;
import org.bson.BsonArray;

/**
 * The names that shell scripts may use: global names, and the methods of the objects they return.
 */
final class ShellNames {
  private static final String SCRIPT =
      """
      const makers = {
        db: () => db, collection: () => db.c, rs: () => rs, config: () => config, DBQuery: () => DBQuery,
        mongo: () => db.getMongo(), session: () => db.getMongo().startSession(),
        cursor: () => db.c.find(), aggregation: () => db.c.aggregate([]), explain: () => db.c.explain(),
        bulk: () => db.c.initializeOrderedBulkOp(), bulkFind: () => db.c.initializeOrderedBulkOp().find({}),
        changes: () => db.c.watch(),
        ObjectId: () => ObjectId(), UUID: () => UUID(), Timestamp: () => Timestamp(1, 1), BinData: () => BinData(0, ''),
        NumberLong: () => NumberLong(1), NumberInt: () => NumberInt(1), NumberDecimal: () => NumberDecimal('1'),
      };
      const names = Object.keys(globalThis);
      const add = (thing, type) => {
        if (type && type !== Object.prototype) {
          names.push(...Object.getOwnPropertyNames(type)
            .filter((name) => !name.startsWith('_') && name !== 'constructor')
            .map((name) => thing + '.' + name));
          add(thing, Object.getPrototypeOf(type));
        }
      };
      for (const [thing, make] of Object.entries(makers)) {
        try {
          add(thing, Object(make()));
        } catch (notThere) {
          // so it has no names
        }
      }
      names""";

  private ShellNames() {}

  static Set<String> today(String uri) {
    ToolRun run = ToolRun.of("shell", uri, "--quiet", "--json", "--eval", SCRIPT);
    if (run.code() != 0) {
      throw new AssertionError(run.err());
    }
    Set<String> today = new TreeSet<>();
    BsonArray.parse(run.out()).forEach(name -> today.add(name.asString().getValue()));
    return today;
  }
}
