// SPDX-License-Identifier: Apache-2.0
// Tables, and the reports about collections and their links.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  /** A value that prints as a text, and whose fields scripts can read and --json prints. */
  const shownAs = (text, fields = {}) =>
    Object.assign(Object.create({ _kind: 'shown', _shown: () => text, _fields: fields, toString: () => text }), fields);

  /** A table; each row is an array with a value for each column. Messages go below it. */
  tap.table = (columns, rows, fields) =>
    shownAs(host.table(columns, rows.map((row) => row.map((cell) => String(cell ?? '')))), fields);

  const report = (database, subject) =>
    database.adminCommand({ replicationReport: subject, $readPreference: { mode: 'primaryPreferred' } });
  const parts = ({ collections, links, readers, unreachable, absent = [] }) => ({ collections, links, readers, unreachable, absent });

  global.rs.report = () => {
    const reply = report(global.db, 1);
    return shownAs(host.reportText(reply), parts(reply));
  };

  tap.Collection.prototype.info = function info() {
    const reply = report(this.getDB(), this.getFullName());
    return shownAs(host.collectionInfo(reply), parts(reply));
  };
})
