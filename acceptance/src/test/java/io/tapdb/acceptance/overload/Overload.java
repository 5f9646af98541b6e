// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.acceptance.overload.Manner.Protocol;
import io.tapdb.acceptance.overload.Manner.Reading;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A load that once ended or stalled a node.
 *
 * @param preparation commands that must succeed first
 * @param clients they begin together
 */
record Overload(String name, Recipe preparation, List<Client> clients) {
  /** What one client sends, and how. */
  record Client(Manner manner, Recipe recipe) {}

  private static final String KEYS = "{a: [<list 600|#>], s: '<text 100000|x>'}";
  private static final String ONE_LARGE_DOCUMENT =
      "{insert: 'one', documents: [{s: '<text 15000000|x>'}]}";
  private static final String FLUSHED_DOCUMENT =
      "{insert: 'one', documents: [{_id: 1, s: '<text 15000000|x>'}]}, {fsync: 1, $db: 'admin'}";
  private static final String LARGE_DOCUMENTS =
      "{insert: 'c', documents: [<list 150|{s: '<text 100000|x>'}>]}";
  private static final String THOUSAND =
      "{insert: 'c', documents: [<list 1000|{a: #}>]}, " + indexes(1, "a: 1");
  private static final String NUMBERED = "{insert: 'c', documents: [<list 40000|{n: #}>]}";
  private static final String ALONG_CHAIN =
      """
      {$limit: 1}, {$graphLookup: {from: 'c', startWith: 0, connectFromField: 'next',
        connectToField: '_id', as: 'all'}}""";

  private static final String WIDE = "<list 30|" + insert("{<list 50000|f#: #>}") + ">";
  private static final String SYLLABLES =
      IntStream.range(0, 245)
          .mapToObj(i -> Character.toString(0xAC00 + 37 * i))
          .collect(Collectors.joining());
  private static final String QUEUE_ROUNDS =
      """
      <list 300|{insert: 'c', documents: [{n: #}]},
        {findAndModify: 'c', query: {}, sort: {_id: 1}, remove: true}, {find: 'c', limit: 1}>""";

  /** The loads that ended a node with a heap of 512 MB, or took gigabytes beside it. */
  static final List<Overload> DEADLY =
      List.of(
          of("keys of 20 indexes", indexes(20, "a: 1, s: 1, f#: 1"), insert(KEYS)),
          of("keys of 4 indexes, twice", indexes(4, "a: 1, s: 1, f#: 1"), insert(KEYS, KEYS)),
          of(
              "a million keys in each of 12 indexes, by an update",
              indexes(12, "a: 1, f#: 1") + ", " + insert("{}"),
              "{update: 'c', updates: [{q: {}, u: [{$set: {a: {$range: [0, 1000000]}}}]}]}"),
          of("unread replies of Run", ONE_LARGE_DOCUMENT, unread(Protocol.RUN, 1, 150, "one")),
          of("unread replies from disk", FLUSHED_DOCUMENT, unread(Protocol.RUN, 1, 150, "one")),
          of(
              "unread replies from disk, by id",
              FLUSHED_DOCUMENT,
              new Client(
                  new Manner(Protocol.RUN, Reading.NEVER, 1, 150),
                  new Recipe("{find: 'one', filter: {_id: 1}}"))),
          of("unread replies of Stream", LARGE_DOCUMENTS, unread(Protocol.STREAM, 1, 1000, "c")),
          of(
              "open cursors with a large $in",
              THOUSAND,
              new Client(
                  new Manner(Protocol.WIRE, Reading.FIRST_BATCH, 1, 60),
                  new Recipe("{find: 'c', filter: {a: {$in: [<list 100000|#>]}}, batchSize: 1}"))),
          of(
              "8 large $or at once",
              THOUSAND,
              new Client(
                  new Manner(Protocol.WIRE, Reading.AT_ONCE, 8, 1),
                  new Recipe(counted("c", "{$match: {$or: [<list 100000|{a: #}>]}}")))),
          of(
              "8 large $or at once that are no $in",
              THOUSAND,
              new Client(
                  new Manner(Protocol.WIRE, Reading.AT_ONCE, 8, 1),
                  new Recipe(
                      counted("c", "{$match: {$or: [{a: {$lt: 0}}, <list 100000|{a: #}>]}}")))),
          of(
              "open cursors on large documents",
              "<list 2|" + ONE_LARGE_DOCUMENT + ">, {fsync: 1, $db: 'admin'}",
              new Client(
                  new Manner(Protocol.WIRE, Reading.FIRST_BATCH, 1, 60),
                  new Recipe(
                      """
                      {aggregate: 'one', pipeline: [{$project: {n: {$strLenBytes: '$s'}}}],
                        cursor: {batchSize: 1}}"""))),
          of(
              "upserts with long computed ids",
              insert("{}"),
              """
              {update: 'c', let: {s: '<text 1000000|x>'}, updates: [<list 250|{q: {k: #},
                u: [{$set: {_id: {$concat: ['#', '$$s']}}}], upsert: true}>]}"""),
          of(
              "a text index on a path of 30,000 parts",
              insert("{}"),
              indexes(1, "'<text 30000|a.>a': 'text'")),
          of(
              "a wildcard projection below a long name",
              insert("{}"),
              """
              {createIndexes: 'c', indexes: [{key: {'$**': 1}, name: 'w',
                wildcardProjection: {'<text 100000|x>': {<list 6000|f#: 1>}}}]}"""),
          of(
              "deeply nested validators",
              "<list 6|{create: 'c#', validator: V}>"
                  .replace("V", "<nest 80|{<list 10000|f#: null>}|{$and: [@]}>"),
              "<list 6|{insert: 'c#', documents: [{}]}>"),
          of(
              "errors that repeat a long key pattern",
              "{createIndexes: 'c', indexes: [{key: {'<text 20000|x>': 1}, name: 'u', unique: true}]}",
              "{insert: 'c', ordered: false, documents: [<list 30000|{}>]}"),
          of(
              "control characters as JSON",
              insert("{}"),
              new Client(
                  new Manner(Protocol.RUN_JSON, Reading.AT_ONCE, 1, 1),
                  new Recipe(
                      pipeline(
                          "c",
                          """
                          {$project: {s: {$reduce: {input: {$range: [0, 16]},
                            initialValue: '<text 240|\\u0001>\\u0416',
                            in: {$concat: ['$$value', '$$value']}}}}}""")))),
          of(
              "long fuzzy words with highlights",
              searchable("{s: 'red kettle'}"),
              fourAtOnce(
                  search(
                      "text: {path: 's', fuzzy: {}, query: 'kettle<text 30| #" + SYLLABLES + ">'}",
                      "highlight: {path: 's'}"))),
          of(
              "phrases of a million words",
              searchable("{s: 'x x'}"),
              fourAtOnce(search("phrase: {path: 's', query: [<list 1000|'#<text 1000| x>'>]}"))),
          of(
              "a large set on a thousand paths",
              searchable("{n: 1}"),
              fourAtOnce(search("in: {path: [<list 1000|'n'>], value: [<list 200000|#>]}"))),
          of(
              "views that branch",
              """
              {insert: 'v0', documents: [{}]},
              <list 19|{create: 'v#+', viewOn: 'v#', pipeline: [{$unionWith: 'v#'}]}>""",
              counted("v19", "{$match: {}}")));

  /** The loads that made others wait or cost too much, and costlier forms of the deadly ones. */
  static final List<Overload> SLOW =
      List.of(
          of(
              "a million keys in each of 12 indexes",
              indexes(12, "a: 1, f#: 1"),
              insert("{a: [<list 1000000|#>]}")),
          of(
              "unread replies on 12 connections",
              ONE_LARGE_DOCUMENT + ", " + LARGE_DOCUMENTS,
              unread(Protocol.RUN, 6, 150, "one"),
              unread(Protocol.STREAM, 6, 1000, "c")),
          of(
              "a costly update of a contended document",
              insert("{_id: 1, n: 0, a: [<list 8000|#>]}"),
              plain(
                  """
                  {update: 'c', updates: [{q: {_id: 1},
                    u: [{$set: {b: {$filter: {input: '$a', cond: {$in: ['$$this', '$a']}}}}}]}]}"""),
              plain("<list 3000|{update: 'c', updates: [{q: {_id: 1}, u: {$inc: {n: 1}}}]}>")),
          of(
              "the largest array beside a full cache",
              "<list 5|"
                  + NUMBERED
                  + ">, "
                  + "{update: 'c', updates: [{q: {}, u: {$set: {s: '<text 900|x>'}}, multi: true}]}",
              counted("c", "{$match: {s: 0}}")
                  + ", "
                  + pipeline("c", "{$group: {_id: 0, all: {$push: '$s'}}}")),
          of(
              "10,000 collections",
              "<list 10000|{create: 'c#', writeConcern: {w: 1, j: false}}>",
              "{listCollections: 1}, {dropDatabase: 1}"),
          of(
              "30 documents under 63 indexes",
              indexes(63, "a: 1, f#: 1"),
              insert("<list 30|{a: [<list 1000|#>]}>")),
          of(
              "$unwind beside another array",
              insert("{a: [<list 100000|#>], b: [<list 100000|#>]}"),
              counted("c", "{$unwind: '$a'}, {$match: {$expr: {$isArray: '$b'}}}")),
          of("$top in a sliding window", NUMBERED, window("$top: {sortBy: {n: 1}, output: '$n'}")),
          of("$minN in a sliding window", NUMBERED, window("$minN: {input: '$n', n: 3}")),
          of(
              "$median of all so far",
              NUMBERED,
              window("$median: {input: '$n', method: 'approximate'}", "'unbounded'")),
          of(
              "$convert of a million digits",
              insert("{s: '<text 1000000|7>'}"),
              pipeline("c", "{$project: {x: {$convert: {input: '$s', to: 'decimal'}}}}")),
          of(
              "a polygon with 10,000 holes",
              insert("{g: [1, 1]}"),
              find(
                  """
                  g: {$geoWithin: {$geometry: {type: 'Polygon', coordinates: [
                    [[-1, 0], [80, 0], [80, 80], [-1, 80], [-1, 0]],
                    <list 10000|[[#e-3, 1], [#.5e-3, 1], [#.5e-3, 1.001], [#e-3, 1]]>]}}}""")),
          of(
              "$all of 100,000",
              insert("{a: [<list 100000|#>]}"),
              find("a: {$all: [<list 100000|#>]}")),
          of(
              "60 large wildcard projections",
              insert("{}"),
              """
              {createIndexes: 'c', indexes: [<list 60|{key: {'$**': 1}, name: 'w#',
                wildcardProjection: {'<text 1000|x>#': {<list 500|f#: 1>}}}>]}"""),
          of(
              "distinct of a million parts",
              insert("{}"),
              "{distinct: 'c', key: '<text 1000000|a.>a'}"),
          of(
              "patterns in the filter of usersInfo",
              insert("{}"),
              """
              {usersInfo: 1, filter: {x: {$in: [
                <list 680|{$regularExpression: {pattern: '<text 2500|[a]>#', options: ''}}>]}}}"""),
          of("a wide filter", WIDE, findIds("<list 50000|f#: #>")),
          of(
              "a wide $addFields",
              WIDE,
              pipeline(
                  "c",
                  "{$addFields: {<list 50000|g#: '$f#'>}}, {$group: {_id: {$bsonSize: '$$ROOT'}}}")),
          of(
              "a wide schema",
              WIDE,
              findIds("$jsonSchema: {properties: {<list 50000|f#: {minimum: 0}>}}")),
          of(
              "a wide filter on a wildcard index",
              insert("{<list 5000|f#: #>}") + ", " + indexes(1, "'$**': 1"),
              find("<list 5000|f#: #>")),
          of(
              "a search for many patterns",
              searched("{s: 'a'}"),
              search(
                  "regex: {path: 's', allowAnalyzedField: true, query: [<list 1000|'(a?){1500}#'>]}")),
          of(
              "a search for a long sloppy phrase",
              searched("{s: '<text 100000|x >'}"),
              search("phrase: {path: 's', slop: 1000, query: '<text 500|x >'}")),
          of(
              "a queue after many deletes",
              "<list 2|" + NUMBERED + ", {delete: 'c', deletes: [{q: {}, limit: 0}]}>",
              QUEUE_ROUNDS),
          of(
              "$graphLookup along a chain of 50,000",
              // the first run, before its code is compiled, takes up to five times as long
              insert("<list 50000|{_id: #, next: #+}>")
                  + ", {aggregate: 'c', cursor: {}, pipeline: ["
                  + ALONG_CHAIN
                  + ", {$count: 'n'}]}",
              counted("c", ALONG_CHAIN)),
          of(
              "200 MB deleted and dropped",
              insert("{s: '<text 100000|x>'}")
                  + """
                  , <list 2|{aggregate: 'c', cursor: {}, pipeline: [{$set: {_id: {$range: [0, 1000]}}},
                    {$unwind: '$_id'}, {$out: 'd#'}]}>, {fsync: 1, $db: 'admin'}""",
              """
              {delete: 'd0', deletes: [{q: {}, limit: 0}]}, {drop: 'd1'}, {fsync: 1, $db: 'admin'},
              {compact: 'd0', force: true}"""));

  private static final Pattern ENDLESS =
      Pattern.compile("views .*|a wide (filter|\\S+s|schema)|a search for .*");

  /** Whether it runs for many seconds before its first batch, as it does in MongoDB. */
  boolean isEndless() {
    return ENDLESS.matcher(name).matches();
  }

  /** Any other load would be quadratic again if it reached its limit of time. */
  boolean mayTimeOut() {
    return isEndless() || clients.getFirst().manner().connections() > 1;
  }

  private static Overload of(String name, String preparation, String commands) {
    return of(name, preparation, plain(commands));
  }

  private static Overload of(String name, String preparation, Client... clients) {
    return new Overload(name, new Recipe(preparation), List.of(clients));
  }

  private static Client plain(String commands) {
    return new Client(Manner.PLAIN, new Recipe(commands));
  }

  private static Client fourAtOnce(String commands) {
    return new Client(new Manner(Protocol.WIRE, Reading.AT_ONCE, 4, 1), new Recipe(commands));
  }

  private static Client unread(Protocol protocol, int connections, int calls, String collection) {
    return new Client(
        new Manner(protocol, Reading.NEVER, connections, calls),
        new Recipe("{find: '" + collection + "'}"));
  }

  private static String indexes(int count, String key) {
    return "{createIndexes: 'c', indexes: [<list " + count + "|{key: {" + key + "}, name: 'i#'}>]}";
  }

  /** One command for each argument. */
  private static String insert(String... documents) {
    return "{insert: 'c', documents: ["
        + String.join("]}, {insert: 'c', documents: [", documents)
        + "]}";
  }

  private static String searchable(String documents) {
    return insert(documents)
        + ", {createSearchIndexes: 'c', indexes: [{definition: {mappings: {dynamic: true}}}]}";
  }

  /** With a first search, which loads Lucene and indexes the documents; no signal ends those. */
  private static String searched(String documents) {
    return searchable(documents)
        + ", {aggregate: 'c', pipeline: [{$search: {text: {path: 's', query: 'y'}}}], cursor: {}}";
  }

  private static String search(String... options) {
    return pipeline("c", "{$search: {" + String.join(", ", options) + "}}");
  }

  private static String find(String conditions) {
    return "{find: 'c', filter: {" + conditions + "}, maxTimeMS: 5000}";
  }

  private static String findIds(String conditions) {
    return "{find: 'c', filter: {" + conditions + "}, projection: {_id: 1}, maxTimeMS: 5000}";
  }

  private static String pipeline(String collection, String stages) {
    return "{aggregate: '"
        + collection
        + "', pipeline: ["
        + stages
        + "], cursor: {}, maxTimeMS: 5000}";
  }

  private static String counted(String collection, String stages) {
    return pipeline(collection, stages + ", {$group: {_id: 1, n: {$sum: 1}}}");
  }

  private static String window(String function) {
    return window(function, "-10000");
  }

  private static String window(String function, String start) {
    return pipeline(
        "c",
        "{$setWindowFields: {sortBy: {n: 1}, output: {x: {"
            + function
            + ", window: {documents: ["
            + start
            + ", 0]}}}}}");
  }

  @Override
  public String toString() {
    return name;
  }
}
