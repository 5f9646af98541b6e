// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.report;

import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * What a support report may show of the replies of a member.
 *
 * <p>Any text can quote a document or a password, so a text is shown only under a name that is
 * listed here. In the status of a member, numbers are measurements. In log lines, findings and
 * parameters they can also be part of a filter or a key, so less is shown of those.
 */
final class AllowList {
  private static final BsonString LEFT_OUT = new BsonString("(left out)");

  /** Fields whose text is a version, a host, a path, a namespace, or a word of the server. */
  private static final Set<String> TEXTS =
      names(
          """
          version tapdbVersion hostname cpuArch type name javaVersion javaVendor timezone process
          host hosts passives arbiters primary me syncSource syncSourceHost reportedBy members
          set setName replSetName state stateStr lastElectionReason healing problem parameter w
          bindIp dbPath engine storageEngine storageEngines memoryMB destination logRotate mode
          authorization clusterAuthMode tlsMode authenticationMechanisms flowControlStrategy
          profilingMode clusterReplicationMode ns namespace kind phase bottleneck
          """);

  /** The parameters that are documents and hold no filter. */
  private static final Set<String> NESTED_PARAMETERS =
      names("featureCompatibilityVersion logComponentVerbosity mirrorReads");

  /** The attributes of log lines that are shown, besides the measurements. */
  private static final Set<String> ATTRIBUTES =
      names(
          """
          type ns namespace host syncSource from to state term outcome optime upTo entries port
          storageEngine logger code errCode errName ok nreturned reslen task terminationCause
          bottleneck
          """);

  private static final Pattern MEASUREMENT = Pattern.compile("\\w+(Millis|Micros|Bytes|Examined)");
  private static final Pattern FRAME =
      Pattern.compile("\\s+at [\\w.$/@<>-]+\\((\\w+\\.java:\\d+|Native Method|Unknown Source)\\)");
  private static final Pattern THROWN =
      Pattern.compile("(?m)^(Caused by: )?([a-z]\\w*\\.)+[\\w$]+(Exception|Error)\\b");

  private AllowList() {}

  private static Set<String> names(String words) {
    return Set.of(words.strip().split("\\s+", -1));
  }

  /** The part of the reply to a command that may be shown. */
  static BsonDocument of(String command, BsonDocument reply) {
    BsonDocument own = reply.clone();
    own.keySet().removeAll(Set.of("ok", "$clusterTime", "operationTime", "argv"));
    return map(
        own,
        (name, value) ->
            switch (command) {
              case "getLog" -> value.isArray() ? each(name, value, AllowList::line) : value;
              case "getParameter" ->
                  NESTED_PARAMETERS.contains(name) ? status(name, value) : flat(name, value);
              case "replSetHealth" ->
                  value.isArray() ? each(name, value, AllowList::facts) : facts(name, value);
              default -> status(name, value);
            });
  }

  private static BsonValue status(String name, BsonValue value) {
    if (value.isDocument()) {
      return map(value.asDocument(), AllowList::status);
    }
    if (!value.isArray()) {
      return flat(name, value);
    }
    // other lists have links, with their filters and the changes at which they have stopped
    return each(name, value, name.equals("members") ? AllowList::status : AllowList::facts);
  }

  /** The fields of a finding or a link, without nested ones such as the keys of documents. */
  private static BsonValue facts(String name, BsonValue value) {
    return value.isDocument() ? map(value.asDocument(), AllowList::flat) : flat(name, value);
  }

  private static BsonValue flat(String name, BsonValue value) {
    return switch (value.getBsonType()) {
      case INT32, INT64, DOUBLE, BOOLEAN, DATE_TIME, TIMESTAMP, NULL -> value;
      case STRING ->
          TEXTS.contains(name) || value.asString().getValue().isEmpty() ? value : LEFT_OUT;
      case ARRAY -> TEXTS.contains(name) ? each(name, value, AllowList::flat) : LEFT_OUT;
      default -> LEFT_OUT;
    };
  }

  private static BsonValue line(String unusedName, BsonValue text) {
    BsonDocument line = BsonDocument.parse(text.asString().getValue());
    boolean isOfLibrary = line.getNumber("id", new BsonInt32(0)).longValue() == 0;
    // the election core never sees a document
    boolean isOfElection = new BsonString("ELECTION").equals(line.get("c"));
    return map(
        line,
        (name, value) ->
            switch (name) {
              case "t", "s", "c", "id", "ctx" -> value;
              case "msg" -> isOfLibrary ? LEFT_OUT : message(value.asString().getValue());
              case "attr" -> isOfElection ? value : map(value.asDocument(), AllowList::attribute);
              default -> LEFT_OUT;
            });
  }

  /** The server's messages are constants, but a slowly applied entry follows after a colon. */
  private static BsonValue message(String text) {
    return new BsonString(text.split(":", 2)[0]);
  }

  private static BsonValue attribute(String name, BsonValue value) {
    if (name.equals("trace") && value.isString()) {
      return trace(value.asString().getValue());
    }
    boolean isShown =
        ATTRIBUTES.contains(name)
            ? value.isString() || value.isNumber()
            : MEASUREMENT.matcher(name).matches() && value.isNumber();
    return isShown ? value : LEFT_OUT;
  }

  /** The classes and frames of a stack trace, without the messages. */
  private static BsonValue trace(String text) {
    BsonArray shown = new BsonArray();
    for (String line : text.lines().toList()) {
      if (FRAME.matcher(line).matches()) {
        shown.add(new BsonString(line.strip()));
      }
      THROWN.matcher(line).results().forEach(type -> shown.add(new BsonString(type.group())));
    }
    return shown;
  }

  private static BsonDocument map(
      BsonDocument document, BiFunction<String, BsonValue, BsonValue> shown) {
    BsonDocument result = new BsonDocument();
    document.forEach((name, value) -> result.put(name, shown.apply(name, value)));
    return result;
  }

  private static BsonArray each(
      String name, BsonValue array, BiFunction<String, BsonValue, BsonValue> shown) {
    return new BsonArray(array.asArray().stream().map(one -> shown.apply(name, one)).toList());
  }
}
