// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Asks another member which of some entries its oplog contains. */
public final class OplogQuery {
  public static final String COMMAND = "_replSetHasEntries";
  public static final String OPTIMES = "optimes";

  /** The value of the command, which earlier releases ignore. */
  private static final Value SURVEY = Value.of("survey");

  /** More entries than a search ever asks for at once. */
  public static final int MAX = 1000;

  /**
   * What another member replied about its oplog.
   *
   * @param had the entries that the oplog contains
   * @param first the oldest entry of the oplog
   * @param last the newest one
   * @param durable the newest durable one
   * @param rollbackId changes with every rollback; answers with different ids are about different
   *     histories
   */
  public record Answer(
      List<OpTime> had, OpTime first, OpTime last, OpTime durable, int rollbackId) {
    public static Answer read(Doc reply) {
      return new Answer(
          optimes(reply, "had"),
          OpTimeField.read(reply.get("first")),
          OpTimeField.read(reply.get("last")),
          OpTimeField.read(reply.get("durable")),
          (int) Numbers.toLong(reply.get("rbid")));
    }
  }

  private OplogQuery() {}

  public static Doc of(List<OpTime> entries) {
    return of(Value.of(1), entries);
  }

  /**
   * Also asks for the member's {@link FitnessReports fitness report}; damaged entries count as
   * missing.
   */
  public static Doc survey(List<OpTime> entries) {
    return of(SURVEY, entries);
  }

  /** Whether a command is a {@link #survey}. */
  public static boolean isSurvey(Doc command) {
    return command.get(COMMAND).sameBytes(SURVEY);
  }

  private static Doc of(Value kind, List<OpTime> entries) {
    DocWriter command = new DocWriter().put(COMMAND, kind);
    put(command, OPTIMES, entries);
    return command.build();
  }

  /** The entries that a command asks for; malformed ones are skipped. */
  public static List<OpTime> asked(Doc command) {
    return optimes(command, OPTIMES);
  }

  /** Those of the entries that the oplog has and can read. */
  public static List<OpTime> readable(Oplog log, List<OpTime> asked) {
    return asked.stream().filter(each -> canRead(log, each)).toList();
  }

  private static boolean canRead(Oplog log, OpTime entry) {
    try {
      return log.has(entry);
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Looks the entries up. */
  public static DocWriter answer(Oplog log, List<OpTime> asked, int rollbackId) throws IOException {
    List<OpTime> had = new ArrayList<>();
    for (OpTime each : asked) {
      if (log.has(each)) {
        had.add(each);
      }
    }
    DocWriter reply = new DocWriter();
    put(reply, "had", had);
    OpTimeField.put(reply, "first", log.first());
    OpTimeField.put(reply, "last", log.last());
    OpTimeField.put(reply, "durable", log.durable());
    return reply.put("rbid", rollbackId);
  }

  private static void put(DocWriter to, String name, List<OpTime> entries) {
    to.openArray(name);
    for (OpTime each : entries) {
      OpTimeField.fields(to.addOpen(), each).close();
    }
    to.close();
  }

  private static List<OpTime> optimes(Doc from, String name) {
    List<OpTime> found = new ArrayList<>();
    if (from.get(name).isArray()) {
      FieldCursor each = from.get(name).doc().fields();
      while (each.next()) {
        OpTime opTime = OpTimeField.read(each.value());
        if (opTime != null) {
          found.add(opTime);
        }
      }
    }
    return found;
  }
}
