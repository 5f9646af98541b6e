// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.overload.Manner.Protocol;
import io.tapdb.acceptance.overload.Manner.Reading;
import io.tapdb.acceptance.overload.Recipe.Drawn;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.testkit.Delays;
import io.tapdb.testkit.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The load of one seed: a scene is set up, and then several clients make their visits at once. The
 * seed decides what they send and how, but not how far the node gets with it.
 */
final class Round {
  /** What every round finds in the database {@code test}, and leaves as it is. */
  static final Recipe DATA =
      new Recipe(
          """
          {insert: 'many', documents: [<list 2000|{_id: #, n: #, next: #+, a: [#, #+, 7], o: {x: #},
            s: 'word# word#+ xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', t: {$date: #000}, r: [{x: #, y: [1, 2]}],
            g: {type: 'Point', coordinates: [#e-2, 1]}, p: [#e-2, 1]}>]},
          {update: 'many', updates: [{q: {}, u: [{$set: {k: {$mod: ['$n', 10]}}}], multi: true}]},
          {createIndexes: 'many', indexes: [{key: {n: 1}, name: 'n'}, {key: {a: 1}, name: 'a'},
            {key: {n: 1, k: 1, a: 1}, name: 'nka'}, {key: {k: 'hashed'}, name: 'k'},
            {key: {s: 'text'}, name: 's'}, {key: {g: '2dsphere'}, name: 'g'}, {key: {p: '2d'}, name: 'p'}]},
          {insert: 'long', documents: [<list 3|{_id: #, n: #, k: 1, s: '<text 100000|x>',
            a: [<list 5000|#>], b: [<list 5000|#>], r: [<list 1000|{x: #, y: [#, 1]}>]}>]},
          {createIndexes: 'long', indexes: [{key: {a: 1}, name: 'a'}, {key: {n: 1}, name: 'n'}]},
          {insert: 'wide', documents: [<list 3|{_id: #, n: #, <list 3000|f#: #>}>]},
          {createIndexes: 'wide', indexes: [{key: {'$**': 1}, name: 'all'}]},
          {insert: 'deep', documents: [<list 20|{_id: #, n: #, d: <nest 90|1|{d: @}>,
            a: <nest 40|1|[{a: @}]>}>]},
          {insert: 'large', documents: [<list 8|{_id: #, n: #, a: [1, 2, 3], s: '<text 1000000|x>'}>]},
          {create: 'series', timeseries: {timeField: 't', metaField: 'k'}},
          {insert: 'series', documents: [<list 2000|{t: {$date: #000}, k: 1, n: #, a: [#, 7]}>,
            <list 50|{t: {$date: #000}, k: #, n: #, <list 1000|f#: #>}>,
            <list 3|{t: {$date: #000}, k: 2, n: #, s: '<text 1000000|x>'}>]},
          {insert: 'texts', documents: [
            <list 1000|{s: 'word# word#+ x. Word1', k: 'k#', n: #, v: [#, 1], r: [{s: 'word#'}, {s: 'x'}],
              g: {type: 'Point', coordinates: [#e-2, 1]}}>,
            {s: '<text 50000|x >'}, {s: '<text 10000|Word# x. >', k: [<list 5000|'k#'>]},
            {s: [<list 5000|'x'>], r: [<list 1000|{s: 'x word#'}>]}, {<list 300|f#: 'x word#'>},
            <list 50|{s: 'x', k: '#<text 8000|x>'}>]},
          {insert: 'alike', documents: [{mappingType: 'equivalent', synonyms: [<list 100|'word#'>]},
            {mappingType: 'equivalent', synonyms: ['x', 'x x', 'x word1 x']}]},
          {createSearchIndexes: 'texts', indexes: [{name: 'default', definition: {
            mappings: {dynamic: true, fields: {s: [{type: 'string'}, {type: 'autocomplete', maxGrams: 6}],
              k: {type: 'token'}, g: {type: 'geo', indexShapes: true},
              r: {type: 'embeddedDocuments', dynamic: true}}},
            synonyms: [{name: 'alike', analyzer: 'lucene.standard', source: {collection: 'alike'}}]}},
            {name: 'v', type: 'vectorSearch', definition: {fields: [{type: 'filter', path: 'k'},
              {type: 'filter', path: 'n'},
              {type: 'vector', path: 'v', numDimensions: 2, similarity: 'euclidean'}]}}]},
          {fsync: 1, $db: 'admin'},
          {create: 'tree0', viewOn: 'deep'},
          <list 12|{create: 'tree#+', viewOn: 'tree#', pipeline: [{$unionWith: 'tree#'}]}>""");

  private static final int MAX_CLIENTS = 6;
  private static final int VISITS_PER_CLIENT = 3;
  private static final int MAX_REQUEST_LENGTH = 1_500_000;
  private static final int MAX_BYTES_PER_VISIT = 16 << 20;

  /** A close shows only behind what was sent before, of which a node reads 8 MiB ahead. */
  private static final int MAX_PIPELINED_BYTES = 6 << 20;

  private static final int MAX_TIMEOUT_MILLIS = 1200;

  /** What a client does about requests that outlast its timeout, before it disconnects. */
  private enum Ending {
    NOTHING,
    MAX_TIME,
    KILL_OP
  }

  private record Plan(int member, Manner manner, Ending ending, int timeoutMillis, Drawn drawn) {
    @Override
    public String toString() {
      return String.format(
          "to member %d, %s, %s after %d ms: %s",
          member, manner, ending, timeoutMillis, drawn.recipe());
    }
  }

  /** A visit that has begun. It does not keep its commands, which can be large. */
  private record Begun(String plan, Visit visit) {}

  private final RandomGenerator random;
  private final List<Operator> members;
  private final int primary;
  private final Bystander bystander;
  private final Queue<Begun> begun = new ConcurrentLinkedQueue<>();

  Round(long seed, List<Operator> members, int primary, Bystander bystander) {
    this.random = Seeds.random(seed);
    this.members = members;
    this.primary = primary;
    this.bystander = bystander;
  }

  /** Returns when all clients have disconnected. */
  void run() {
    Drawn scene = Recipe.draw("SCENE", random, MAX_REQUEST_LENGTH);
    visit(new Plan(primary, Manner.PLAIN, Ending.NOTHING, MAX_TIMEOUT_MILLIS, scene));
    List<Future<?>> clients = new ArrayList<>();
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (int left = random.nextInt(2, MAX_CLIENTS + 1); left > 0; left--) {
        RandomGenerator own = Seeds.random(random.nextLong());
        clients.add(threads.submit(() -> makeVisits(own)));
      }
    }
    for (Future<?> client : clients) {
      if (client.state() == Future.State.FAILED) {
        throw new AssertionError(client.exceptionNow());
      }
    }
  }

  private void makeVisits(RandomGenerator own) {
    for (int i = 0; i < VISITS_PER_CLIENT; i++) {
      visit(plan(own));
    }
  }

  private Plan plan(RandomGenerator own) {
    boolean ofPrimary = own.nextInt(6) > 0;
    int member = ofPrimary ? primary : (primary + own.nextInt(1, members.size())) % members.size();
    Drawn drawn = Recipe.draw(ofPrimary ? "REQUEST" : "READ", own, MAX_REQUEST_LENGTH);
    int all = drawn.commands().stream().mapToInt(Doc::length).sum();
    int connections = Math.min(oneOf(own, 1, 1, 1, 1, 4, 20), 1 + MAX_BYTES_PER_VISIT / all);
    int room = MAX_BYTES_PER_VISIT / connections / drawn.commands().getLast().length();
    int copies = Math.min(oneOf(own, 1, 1, 1, 1, 8, 60, 400 / connections), 1 + room);
    Protocol protocol = own.nextInt(4) == 0 ? Protocol.WIRE : oneOf(own, Protocol.values());
    if (protocol == Protocol.WIRE) {
      copies = Math.min(copies, 1 + MAX_PIPELINED_BYTES / drawn.commands().getLast().length());
    }
    Reading reading = own.nextInt(3) == 0 ? Reading.AT_ONCE : oneOf(own, Reading.values());
    return new Plan(
        member,
        new Manner(protocol, reading, connections, copies),
        oneOf(own, Ending.values()),
        own.nextInt(1, MAX_TIMEOUT_MILLIS),
        drawn);
  }

  @SafeVarargs
  private static <T> T oneOf(RandomGenerator random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private void visit(Plan plan) {
    Operator member = members.get(plan.member());
    Duration timeout = Duration.ofMillis(plan.timeoutMillis());
    try (Visit visit =
        Visit.begin(member.port(), plan.manner(), plan.drawn().commands(), fields(plan))) {
      begun.add(new Begun(plan.toString(), visit));
      if (plan.manner().reading() == Reading.NEVER) {
        Delays.inject(timeout);
      } else if (visit.awaitEnd(timeout)) {
        return;
      }
      // of two writes, the second has begun under this load
      bystander.awaitWrites(2);
      if (plan.ending() != Ending.NOTHING) {
        List<Doc> running = member.operations(visit.comment());
        running.stream()
            .filter(each -> plan.ending() == Ending.KILL_OP || awaitsData(each))
            .forEach(member::kill);
        member.awaitEnd(running);
      }
    }
  }

  /** As in MongoDB, the {@code maxTimeMS} of such a cursor ends with its first batch. */
  private static boolean awaitsData(Doc operation) {
    return operation.has("cursor") && operation.get("cursor").doc().get("awaitData").bool();
  }

  private Doc fields(Plan plan) {
    DocWriter fields = new DocWriter();
    if (plan.ending() == Ending.MAX_TIME) {
      fields.put("maxTimeMS", plan.timeoutMillis());
    }
    if (plan.member() != primary) {
      fields.open("$readPreference").put("mode", "secondary").close();
    }
    return fields.build();
  }

  /** Leaves only {@link #DATA}. */
  static void dropWhatWasMade(Operator operator) {
    operator.run("{profile: 0, $db: 'test'}");
    Doc made =
        operator.run(
            """
            {listCollections: 1, nameOnly: true, filter: {name: {$regex: '^w(?!ide)'}},
             cursor: {batchSize: 10000}, $db: 'test'}""");
    for (Doc each : made.get("cursor").doc().get("firstBatch").doc().documents()) {
      operator.run("{drop: " + each.get("name") + ", writeConcern: {w: 1}, $db: 'test'}");
    }
    Stream.of("dropAllUsersFromDatabase", "dropAllRolesFromDatabase", "dropDatabase")
        .forEach(command -> operator.run("{" + command + ": 1, $db: 'other'}"));
  }

  /** Of each visit, the first answer with each code. */
  List<Answer> answers() {
    return begun.stream().flatMap(each -> each.visit().answers().stream()).toList();
  }

  void checkAnswers() {
    assertThat(answers()).noneMatch(answer -> answer.code() == Answer.INTERNAL_ERROR);
  }

  /** The visits so far, with the codes of their answers. */
  @Override
  public String toString() {
    return begun.stream()
        .map(
            each ->
                each.visit().comment()
                    + " "
                    + each.plan()
                    + " got "
                    + each.visit().answers().stream().map(Answer::code).toList())
        .collect(Collectors.joining("\n"));
  }
}
