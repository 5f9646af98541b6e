// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.dispatch;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The rules of the commands that write documents, for what depends on the request. */
public final class WritePrivileges {
  private static final String BYPASS = "bypassDocumentValidation";

  private WritePrivileges() {}

  /** The rule of {@code insert} and {@code delete}. */
  public static void bypass(AccessCheck request) {
    if (request.arguments().flag(BYPASS, false)) {
      request.need(Action.BYPASS_DOCUMENT_VALIDATION.onCollection());
    }
  }

  public static void bypass(AccessCheck request, Resource target) {
    if (request.arguments().flag(BYPASS, false)) {
      request.need(Action.BYPASS_DOCUMENT_VALIDATION, target);
    }
  }

  /** The rule of {@code update}. */
  public static void ofUpdate(AccessCheck request) {
    Resource target = request.collection();
    if (!request.has(Action.INSERT, target)
        && request.arguments().documents("updates").stream().anyMatch(WritePrivileges::upserts)) {
      request.need(Action.INSERT, target);
    }
    bypass(request, target);
  }

  private static boolean upserts(Doc statement) {
    return Arguments.lenient(statement).flag("upsert", false);
  }

  /** The rule of {@code findAndModify}. */
  public static void ofFindAndModify(AccessCheck request) {
    Resource target = request.collection();
    request.need(request.arguments().flag("remove", false) ? Action.REMOVE : Action.UPDATE, target);
    if (upserts(request.command())) {
      request.need(Action.INSERT, target);
    }
    bypass(request, target);
  }

  /** The rule of {@code bulkWrite}: all operations are checked before any runs. */
  public static void ofBulkWrite(AccessCheck request) {
    List<Resource> targets = new ArrayList<>();
    for (Doc each : request.arguments().documents("nsInfo")) {
      Namespace named = Namespace.parse(Arguments.lenient(each).requiredString("ns"));
      targets.add(Resource.collection(named.database(), named.collection()));
    }
    boolean bypasses = request.arguments().flag(BYPASS, false);
    List<Doc> operations = request.arguments().documents("ops");
    for (int place = 0; place < operations.size(); place++) {
      Doc operation = operations.get(place);
      Action action = action(operation);
      Resource target = targets.get(target(place, operation, targets.size()));
      request.need(action, target);
      if (action == Action.UPDATE && upserts(operation)) {
        request.need(Action.INSERT, target);
      }
      if (bypasses) {
        request.need(Action.BYPASS_DOCUMENT_VALIDATION, target);
      }
    }
  }

  private static Action action(Doc operation) {
    return switch (String.valueOf(operation.firstName())) {
      case "insert" -> Action.INSERT;
      case "update" -> Action.UPDATE;
      case "delete" -> Action.REMOVE;
      default -> throw unknownOperation(operation);
    };
  }

  /** The error for an operation of {@code bulkWrite} that is of no known kind. */
  public static TapdbException unknownOperation(Doc operation) {
    return new TapdbException(
        ErrorCode.IDL_UNKNOWN_FIELD,
        "an operation of bulkWrite begins with insert, update or delete, not with "
            + operation.firstName());
  }

  /**
   * The index in {@code nsInfo} that is the first value of an operation of {@code bulkWrite}.
   *
   * @param place the index of the operation
   * @param namespaces the length of {@code nsInfo}
   */
  public static int target(int place, Doc operation, int namespaces) {
    Value index = Arguments.lenient(operation).required(operation.firstName());
    if (!index.isNumber()) {
      throw Arguments.part("bulkWrite.ops", Doc.EMPTY, Set.of())
          .wrongType(operation.firstName(), index, "int");
    }
    long number = Numbers.toLong(index);
    if (number < 0 || number >= namespaces) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "BulkWrite ops entry " + place + " has an invalid nsInfo index.");
    }
    return (int) number;
  }
}
