// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static java.util.stream.Collectors.joining;

import io.tapdb.driver.TapException;
import io.tapdb.shell.print.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Value;

/**
 * The error that ended a script, from the server, the client or the script itself.
 *
 * @param name class of the error, such as MongoServerError or ReferenceError
 * @param message the error message
 * @param code the server's error code, or the closest one
 * @param codeName name of the code
 * @param interrupted whether the script was interrupted by the user
 * @param labels the error labels, such as TransientTransactionError
 */
public record ScriptFailure(
    String name,
    String message,
    int code,
    String codeName,
    boolean interrupted,
    List<String> labels) {
  private static final int INVALID_DOCUMENT = 121;
  private static final int OF_SCRIPT = 139;
  private static final String OF_SCRIPT_NAME = "JSInterpreterFailure";

  /** Names of the codes of write errors, which come without a name. */
  private static final Map<Integer, String> STATEMENT_CODES =
      Map.of(
          2, "BadValue",
          9, "FailedToParse",
          14, "TypeMismatch",
          28, "PathNotViable",
          40, "ConflictingUpdateOperators",
          52, "DollarPrefixedFieldName",
          66, "ImmutableField",
          112, "WriteConflict",
          121, "DocumentValidationFailure",
          11000, "DuplicateKey");

  private static final Map<String, ScriptFailure> CLIENT_CODES =
      Map.of(
          "MongoNetworkError", ofClient(6, "HostUnreachable"),
          "MongoServerSelectionError", ofClient(89, "NetworkTimeout"),
          "MongoDriverError", ofClient(96, "OperationFailed"),
          "MongoInvalidArgumentError", ofClient(2, "BadValue"),
          "SyntaxError", ofClient(9, "FailedToParse"));

  /** The labels that tell how a transaction can be continued. */
  private static final Set<String> OF_TRANSACTIONS =
      Set.of(
          TapException.TRANSIENT_TRANSACTION_ERROR, TapException.UNKNOWN_TRANSACTION_COMMIT_RESULT);

  /** A failure without labels. */
  public ScriptFailure(
      String name, String message, int code, String codeName, boolean interrupted) {
    this(name, message, code, codeName, interrupted, List.of());
  }

  private static ScriptFailure ofClient(int code, String codeName) {
    return new ScriptFailure("", "", code, codeName, false);
  }

  /** Converts an exception of the engine. */
  public static ScriptFailure of(PolyglotException failure) {
    if (failure.isInterrupted() || failure.isCancelled()) {
      return new ScriptFailure("Interrupted", "Interrupted", 11601, "Interrupted", true);
    }
    Value error = failure.getGuestObject();
    if (error == null || !error.hasMembers()) {
      return ofScript("Error", String.valueOf(failure.getMessage()));
    }
    String name = text(error, "name", "Error");
    String message = text(error, "message", null);
    message = message == null ? thrown(error) : ErrorText.readable(message, failure);
    message += cause(error);
    List<String> labels = labels(error);
    if (!error.hasMember("code") || !error.getMember("code").isNumber()) {
      ScriptFailure known = CLIENT_CODES.get(name);
      return known == null || failure.isSyntaxError()
          ? ofScript(name, message)
          : new ScriptFailure(name, message, known.code, known.codeName, false, labels);
    }
    int code = error.getMember("code").asInt();
    String codeName = text(error, "codeName", "");
    return new ScriptFailure(
        name,
        code == INVALID_DOCUMENT ? message + reasons(error) : message,
        code,
        codeName.isEmpty() ? STATEMENT_CODES.getOrDefault(code, "Location" + code) : codeName,
        false,
        labels);
  }

  /** Why a document failed validation, as the end of the message. */
  private static String reasons(Value error) {
    return error.hasMember("errInfo") ? ": " + thrown(error.getMember("errInfo")) : "";
  }

  /** What the error was caused by, as the end of its message. */
  private static String cause(Value error) {
    Value cause = error.getMember("cause");
    String message = cause == null || !cause.hasMembers() ? null : text(cause, "message", null);
    return message == null ? "" : "; caused by: " + message;
  }

  private static List<String> labels(Value error) {
    Value labels = error.getMember("errorLabels");
    List<String> all = new ArrayList<>();
    for (long i = 0; labels != null && i < labels.getArraySize(); i++) {
      all.add(labels.getArrayElement(i).toString());
    }
    return all;
  }

  /** An error before the script started, such as a missing file. */
  public static ScriptFailure ofInput(IllegalArgumentException refused) {
    ScriptFailure known = CLIENT_CODES.get("MongoInvalidArgumentError");
    return new ScriptFailure(
        "Error", String.valueOf(refused.getMessage()), known.code, known.codeName, false);
  }

  private static ScriptFailure ofScript(String name, String message) {
    return new ScriptFailure(name, message, OF_SCRIPT, OF_SCRIPT_NAME, false);
  }

  /** A thrown value that is not an error, as JSON if possible. */
  private static String thrown(Value value) {
    try {
      Value json = value.getContext().eval("js", "(value) => JSON.stringify(value)").execute(value);
      return json.isString() ? json.asString() : value.toString();
    } catch (PolyglotException circular) {
      return value.toString();
    }
  }

  private static String text(Value error, String member, String otherwise) {
    Value value = error.getMember(member);
    return value != null && value.isString() ? value.asString() : otherwise;
  }

  /** One line for people. */
  public String line() {
    if (interrupted) {
      return message;
    }
    String start = code == OF_SCRIPT || name.equals(codeName) ? name : name + "[" + codeName + "]";
    String end = labels.stream().filter(OF_TRANSACTIONS::contains).collect(joining(", "));
    String line = start + ": " + message + (end.isEmpty() ? "" : " (" + end + ")");
    // a syntax error quotes the script on further lines
    return code == OF_SCRIPT ? Printable.lines(line) : Printable.line(line);
  }

  /** The JSON form for programs; the message shows whether the script itself caused the error. */
  public BsonDocument document() {
    BsonDocument document =
        new BsonDocument("ok", new BsonInt32(0))
            .append("code", new BsonInt32(code))
            .append("codeName", new BsonString(codeName))
            .append("errmsg", new BsonString(code == OF_SCRIPT ? name + ": " + message : message));
    return labels.isEmpty()
        ? document
        : document.append(
            "errorLabels", new BsonArray(labels.stream().map(BsonString::new).toList()));
  }
}
