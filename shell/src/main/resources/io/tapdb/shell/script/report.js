// SPDX-License-Identifier: Apache-2.0
// Tables, the reports about collections and their links, and the advice on indexes.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  /** A value that prints as a text, and whose fields scripts can read and --json prints. */
  const shownAs = (text, fields = {}) =>
    Object.assign(Object.create({ _kind: 'shown', _shown: () => text, _fields: fields, toString: () => text }), fields);

  /** A table; each row is an array with a value for each column. Messages go below it. */
  tap.table = (columns, rows, fields) =>
    shownAs(host.table(columns, rows.map((row) => row.map((cell) => String(cell ?? '')))), fields);

  /** The first reply, with the collections and readers of those that follow it. */
  const report = (database, subject) => {
    const ask = (more) => database.adminCommand({ replicationReport: subject, ...more, $readPreference: { mode: 'primaryPreferred' } });
    const all = ask({});
    for (let page = all; page.next !== undefined;) {
      page = ask({ after: page.next });
      all.collections = all.collections.concat(page.collections);
      all.readers = all.readers.concat(page.readers);
    }
    return all;
  };
  const parts = ({ collections, links, readers, unreachable, absent = [] }) => ({ collections, links, readers, unreachable, absent });

  global.rs.report = () => {
    const reply = report(global.db, 1);
    return shownAs(host.reportText(reply), parts(reply));
  };

  tap.Collection.prototype.info = function info() {
    const reply = report(this.getDB(), this.getFullName());
    return shownAs(host.collectionInfo(reply), parts(reply));
  };

  /** Names come from clients, so none may move the cursor of a terminal or begin a line. */
  const plain = (text) => text.replace(/[\x00-\x1f\x7f-\x9f\u2028\u2029]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
  const section = (title, lines) => (lines.length === 0 ? [] : ['', title, ...lines.map((line) => `  ${plain(line)}`)]);

  const adviceText = ({ shapes, create, drop, warnings }) => {
    const number = (hash) => {
      const place = shapes.findIndex((one) => one.queryShapeHash === hash);
      return place < 0 ? 'a shape from before the window' : `#${place + 1}`;
    };
    const shapeLines = ({ queryShapeHash, ns, queryShape: { cmdNs, command, ...parts }, work, execCount, totalExecMicros, explanation }) => [
      `${number(queryShapeHash)} ${command} ${ns} ${JSON.stringify(parts)}`,
      `   work ${work}, executions ${execCount}, ${Math.round(Number(totalExecMicros) / 1000)} ms`,
      ...(explanation ? [`   ${explanation}`] : []),
    ];
    const writeCost = ({ keysPerDocument: keys, bytesPerDocument: bytes }) =>
      keys === undefined ? [] : [`// costs each insert ${keys} ${Number(keys) === 1 ? 'key' : 'keys'}, ${bytes} bytes`];
    const why = (one) => (one.reason === 'unused' ? `unused since ${one.since.toISOString()}` : `covered by ${one.coveredBy}`);
    return [
      ...section('Costliest shapes (work: keys and documents examined)', shapes.flatMap(shapeLines)),
      ...section('Indexes to create', create.flatMap((one) => [`// saves ${one.workSaved} of the work of ${one.shapes.map(number).join(', ')}`, ...writeCost(one), one.command])),
      ...(create.length === 0 ? ['', 'There is no index to create.'] : []),
      ...section('Indexes that can go', drop.flatMap((one) => [`// ${why(one)}`, one.command])),
      ...section('Warnings', warnings),
    ].slice(1).join('\n');
  };

  const advice = (database, options) => {
    const { shapes, create, drop, members, warnings } =
      database.adminCommand({ indexAdvice: 1, ...options, $readPreference: { mode: 'primaryPreferred' } });
    const fields = { shapes, create, drop, members, warnings };
    return shownAs(adviceText(fields), fields);
  };

  tap.Database.prototype.indexAdvice = function indexAdvice(options) {
    return advice(this, { ...(this.getName() === 'admin' ? {} : { database: this.getName() }), ...options });
  };

  tap.Collection.prototype.indexAdvice = function indexAdvice(options) {
    return advice(this.getDB(), { database: this.getDB().getName(), collection: this.getName(), ...options });
  };
})
