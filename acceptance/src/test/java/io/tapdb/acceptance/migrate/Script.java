// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * Commands in JSON, for the database {@code shop} unless they have {@code $db}. An indented line
 * continues a command.
 *
 * <ul>
 *   <li>{@code trait:} before a command leaves it out unless the deployment has that trait.
 *   <li>{@code #N} is a random number below N, and {@code ~N} are N random letters.
 *   <li>{@code @} is the number of the round.
 *   <li>{@code [*N X]} at the end has N times X, in which {@code @} counts from 0.
 * </ul>
 */
record Script(List<String> commands) {
  private static final Pattern COMMAND = Pattern.compile("(?m)^(?:(\\w+): )?(\\{.*)$");
  private static final Pattern REPEATED = Pattern.compile("\\[\\*(\\d+) (.*)]");
  private static final Pattern RANDOM = Pattern.compile("([#~])(\\d+)");

  /** The paragraphs of a resource that have commands for these traits. */
  static List<Script> paragraphs(String resource, Set<String> traits) throws IOException {
    try (InputStream in = Script.class.getResourceAsStream("/migrate/" + resource)) {
      return Stream.of(new String(in.readAllBytes(), UTF_8).replace("\n ", "").split("\n\n"))
          .map(paragraph -> parse(paragraph, traits))
          .filter(script -> !script.commands.isEmpty())
          .toList();
    }
  }

  private static Script parse(String paragraph, Set<String> traits) {
    return new Script(
        COMMAND
            .matcher(paragraph)
            .results()
            .filter(line -> line.group(1) == null || traits.contains(line.group(1)))
            .map(line -> line.group(2))
            .toList());
  }

  /** Fills in the numbers and letters of a command. */
  static String expand(String command, int round, RandomGenerator random) {
    String repeated = REPEATED.matcher(command).replaceAll(Script::repeat);
    return RANDOM.matcher(repeated).replaceAll(mark -> draw(mark, random)).replace("@", "" + round);
  }

  private static String repeat(MatchResult array) {
    return IntStream.range(0, Integer.parseInt(array.group(1)))
        .mapToObj(i -> Matcher.quoteReplacement(array.group(2).replace("@", "" + i)))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  private static String draw(MatchResult mark, RandomGenerator random) {
    int bound = Integer.parseInt(mark.group(2));
    return mark.group(1).equals("#")
        ? "" + random.nextInt(bound)
        : new String(random.ints(bound, 'a', 'z' + 1).toArray(), 0, bound);
  }

  /** Runs an expanded command; write errors are thrown too. */
  static BsonDocument run(MongoClient client, String json) {
    return run(client, null, json);
  }

  /** The same in a session, which may be null. */
  static BsonDocument run(MongoClient client, ClientSession session, String json) {
    BsonDocument command = BsonDocument.parse(json);
    String database =
        command.containsKey("$db") ? command.remove("$db").asString().getValue() : "shop";
    MongoDatabase on = client.getDatabase(database);
    BsonDocument reply =
        session == null
            ? on.runCommand(command, BsonDocument.class)
            : on.runCommand(session, command, BsonDocument.class);
    if (reply.containsKey("writeErrors")) {
      throw new MongoException(reply.toJson());
    }
    return reply;
  }
}
