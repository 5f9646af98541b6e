// SPDX-License-Identifier: Apache-2.0
// Replication between clusters: its commands, and parts of its status as tables.
(function (tap, global) {
  'use strict';

  const admin = (command) => global.db.adminCommand(command);
  const nameOf = (database) => (typeof database === 'string' ? database : database.getName());
  const withoutEnvelope = ({ ok, operationTime, $clusterTime, ...fields }) => fields;

  /** The status; it fails unless the cluster has that role. */
  const status = (role, options = {}) => admin({ clusterReplicationStatus: role ?? 1, ...options });
  const limited = (limit) => ({ tasks: limit < 0 ? 1000 : limit });

  const cell = (value) => (value instanceof Date ? value.toISOString().slice(0, 19).replace('T', ' ') : value);
  /** People know a replica by its label; its name is the id of its set. */
  const shown = (row, column) => (['name', 'replica'].includes(column) ? row.label : undefined) ?? cell(row[column]);
  /** Prints as a table; scripts find the documents in `rows`. */
  const table = (columns, rows) => tap.table(columns, rows.map((row) => columns.map((name) => shown(row, name))), { rows });

  const task = ['taskId', 'operationType', 'dbName', 'tableName', 'operations'];

  Object.assign(global, {
    setDatabaseForClusterReplication: (database, enabled, options = {}) =>
      admin({ setClusterReplication: nameOf(database), enabled, ...options }),

    takeOverClusterReplication: () => withoutEnvelope(admin({ setClusterReplication: 1, enabled: false })),

    getDatabaseClusterReplicationStatus: () =>
      table(['dbName', 'enabled', 'role', 'collectionsToCopy'], status(undefined, { tasks: 0 }).databases),

    getMasterReplicationStatus: (limit = -1) =>
      table(['replica', ...task, 'state'],
        status('origin', limited(limit)).replicas.flatMap(({ name, label, tasks }) => tasks.map((one) => ({ replica: name, label, ...one })))),

    getRecentSlaveReplicationInfo: () =>
      table(['name', 'members', 'state', 'lastFinishedTaskId', 'lastPullTime'], status('origin', { tasks: 0 }).replicas),

    getSlaveReplicationStatus: (limit = -1) =>
      table([...task, 'finishTime', 'state', 'details'], status('replica', limited(limit)).tasks),

    getClusterReplicationMetrics: (seconds = 30) => status('replica', { tasks: 0, seconds }).metrics,

    startClusterReplication: (options = {}) => admin({ startClusterReplication: 1, ...options }),
    stopClusterReplication: () => admin({ stopClusterReplication: 1 }),
    skipClusterReplicationTask: (taskId) => admin({ skipClusterReplicationTask: taskId }),
  });
})
