// SPDX-License-Identifier: Apache-2.0
// What this node is doing: operations, transactions and change streams.
import { admin, killSession } from "../model/commands.js";
import { ago, bytes, count, duration, joined, literal, plural } from "../model/format.js";
import { primaryOf } from "../model/members.js";
import { commandName, planOf } from "../model/operations.js";
import { h } from "./dom.js";
import { advise, badge, empty, firstOf, given, note, omitted, section, table } from "./parts.js";

const LONG_MILLIS = 10_000;

/** @type {Record<string, string>} */
const AWAITED = {
  thread: "a free thread",
  flowControl: "flow control",
  fsyncLocked: "fsyncUnlock",
  diskFull: "room on the disk",
  diskStalled: "the stalled disk",
  transaction: "an open transaction",
  memory: "memory",
  disk: "the disk",
  members: "other members",
  clusterTime: "this member to catch up",
};

/** @param {number} millis */
const elapsed = (millis) => (millis < LONG_MILLIS ? duration(millis) : badge("warn", duration(millis)));

/** @type {(summary: Child, request?: object, end?: string | false) => Element} */
const details = (summary, request, end) =>
  h(
    "details",
    {},
    h("summary", {}, summary),
    request && h("code.request", {}, literal(request)),
    end && advise({ purpose: "To end it, run on this node", command: end }),
  );

/** @param {Operation} row */
const subject = (row) => [h("strong", {}, commandName(row.command) ?? row.desc), " ", row.ns];

/** @param {Operation[]} rows */
const operations = (rows) =>
  table(rows, (row) => row.opid, {
    Operation: (row) =>
      details(subject(row), row.command, row.opid !== undefined && admin({ killOp: 1, op: row.opid })),
    "Running for": (row) => elapsed((row.microsecs_running ?? 0) / 1000),
    Doing: (row) => joined(row.waitingFor && `waits for ${AWAITED[row.waitingFor]}`, row.msg, row.planSummary),
    Client: (row) => joined(row.appName, row.effectiveUsers?.[0]?.user, row.client),
  });

/** @type {(rows: Replies["now"]["transactions"], now: number) => Child} */
const transactions = (rows, now) =>
  table(rows, (row) => row.lsid?.id, {
    Session: (row) =>
      details(
        [h("strong", {}, row.active ? "active" : "idle"), " ", row.lsid?.id],
        row.command,
        row.lsid && killSession(row.lsid),
      ),
    "Open for": (row) => elapsed(row.transaction.timeOpenMicros / 1000),
    Holds: (row) => joined(plural(row.transaction.operations, "write"), bytes(row.transaction.oplogBytes)),
    "Expires in": (row) => duration(row.transaction.expiryTime - now),
  });

/** @type {(rows: Replies["now"]["streams"], now: number) => Child} */
const streams = (rows, now) =>
  table(rows, (row) => row.cursor.cursorId, {
    Watches: (row) => details(row.ns, row.cursor.originatingCommand),
    Lag: (row) => elapsed(row.cursor.changeStream.lagSeconds * 1000),
    "Events sent": (row) => count(row.cursor.nDocsReturned),
    "Last read": (row) => (row.active ? "reading" : ago(now - row.cursor.lastAccessDate)),
  });

/** @type {(rows: SlowOperation[], now: number) => Child} */
const slow = (rows, now) =>
  table(rows, (row) => [row.t, row.durationMillis], {
    Operation: (row) => [details(subject(row), row.command), note(row.errMsg)],
    Took: (row) => elapsed(row.durationMillis),
    Plan: planOf,
    Ended: (row) => ago(now - row.t),
  });

/** @type {View} */
export const nowView = {
  id: "now",
  title: "Now",
  polls: () => ({ now: 5, slow: 10 }),
  render(heard, choices) {
    const primary = primaryOf(heard.data.status);
    /** @type {<T>(noun: string, rows: T[], show: (rows: T[], now: number) => Child, more?: number) => Child} */
    const list = (noun, rows, show, more) =>
      rows.length
        ? [firstOf(choices, noun, rows, 10, (shown) => show(shown, heard.now)), omitted(more)]
        : empty(`No ${noun} on this node`);
    return [
      given(heard, "now", (now) => [
        section(
          "Running operations",
          primary && !primary.self && note(`Writes and transactions run on the primary, ${primary.name}`),
          list("running operations", now.operations, operations, now.omitted?.operations),
        ),
        section(
          "Open transactions",
          null,
          list("open transactions", now.transactions, transactions, now.omitted?.transactions),
        ),
        section("Change streams", null, list("change streams", now.streams, streams, now.omitted?.streams)),
      ]),
      section(
        "Slow operations",
        note("The newest in the log"),
        given(heard, "slow", ({ rows }) => list("slow operations", rows, slow)),
      ),
    ];
  },
};
