// SPDX-License-Identifier: Apache-2.0
// The texts that `help` prints.
(function (tap) {
  'use strict';

  const texts = {
    shell: [
      'Shell', [
        ['show dbs | collections | tables', 'list databases or collections'],
        ['show users | roles', 'list users or roles of the database'],
        ['use NAME', 'switch to another database'],
        ['it', 'show the next documents of the last result'],
        ['db.help(), db.COLL.help(), rs.help()', 'help for databases, collections, the replica set'],
        ['db.getMongo().startSession()', 'a session for transactions; see its help()'],
        ['scheduleJob(NAME, TEXT, COMMAND, "22:30")', 'a daily clone; also runJob, getRecentJobs, getScheduledJobs, deleteScheduledJob'],
        ['load("FILE.js"), require(NAME)', 'run a file; get a module such as fs'],
        ['Binary.fromFloat32Array(ARRAY)', 'a compact vector; also fromInt8Array, fromPackedBits, fromBits'],
        ['print(VALUE), sleep(MS)', 'print, wait'],
        ['config.set("displayBatchSize", N)', 'number of documents per page'],
        ['cls', 'clear the screen'],
        ['exit', 'leave the shell, like Ctrl-D'],
      ],
    ],
    database: [
      'Database', [
        ['db.COLL, db["COLL"], db.getCollection(NAME)', 'a collection'],
        ['db.getSiblingDB(NAME)', 'another database'],
        ['db.getCollectionNames(), db.getCollectionInfos()', 'collections of the database'],
        ['db.createCollection(NAME, OPTIONS)', 'creates a collection; {timeseries: {timeField, metaField}} for a time series'],
        ['db.createView(NAME, SOURCE, PIPELINE)', 'creates a view: a named, read-only pipeline'],
        ['db.dropDatabase()', 'drops the database with all its collections'],
        ['db.aggregate(PIPELINE)', 'aggregation without a collection, such as $currentOp'],
        ['db.watch(PIPELINE, OPTIONS)', 'changes of all collections; db.getMongo().watch() of all databases'],
        ['db.runCommand(COMMAND), db.adminCommand(COMMAND)', 'runs any command'],
        ['db.auth(USER), db.logout()', 'logs in, asking for the password; logs out'],
        ['db.createUser({user, pwd: passwordPrompt(), roles})', 'creates a user; also updateUser, dropUser, getUsers, grantRolesToUser …'],
        ['db.createRole({role, privileges, roles})', 'creates a role; also updateRole, dropRole, getRoles, grantPrivilegesToRole …'],
        ['db.stats(), db.serverStatus(), db.hostInfo()', 'statistics'],
        ['db.hello(), db.version(), db.listCommands()', 'role, version and commands of the server'],
        ['db.currentOp(), db.killOp(ID)', 'running operations, and ending one'],
        ['db.indexAdvice()', 'the costliest queries, and indexes to create or drop; on admin of all databases'],
        ['db.setLogLevel(N, COMPONENT), db.getLogComponents()', 'log levels'],
        ['db.shutdownServer()', 'stops the server'],
      ],
    ],
    collection: [
      'Collection', [
        ['find(FILTER, PROJECTION), findOne(FILTER)', 'queries; cursors have sort, limit, skip, hint, toArray, explain …'],
        ['countDocuments(FILTER), estimatedDocumentCount()', 'number of documents'],
        ['distinct(FIELD, FILTER)', 'distinct values of a field'],
        ['aggregate(PIPELINE)', 'runs an aggregation pipeline'],
        ['watch(PIPELINE, OPTIONS)', 'changes of the collection as they come; see its help()'],
        ['dropReader(NAME)', 'forgets the place that watch([], {name: NAME}) keeps'],
        ['insertOne(DOC), insertMany([DOC, …])', 'inserts documents'],
        ['updateOne(FILTER, UPDATE), updateMany(FILTER, UPDATE)', 'updates documents; {upsert: true} inserts one if none matches'],
        ['replaceOne(FILTER, DOC)', 'replaces a document'],
        ['deleteOne(FILTER), deleteMany(FILTER)', 'deletes documents'],
        ['findOneAndUpdate, findOneAndReplace, findOneAndDelete', 'change a document and return it'],
        ['bulkWrite([{insertOne: {document: DOC}}, …])', 'runs several write operations'],
        ['createIndex(KEYS, OPTIONS), getIndexes(), dropIndex(NAME)', 'indexes'],
        ['createSearchIndex(NAME, TYPE, DEFINITION)', 'an index for $search or $vectorSearch; TYPE is "search" or "vectorSearch"'],
        ['getSearchIndexes(), updateSearchIndex, dropSearchIndex', 'list, change or drop search indexes'],
        ['analyzeSearchText(TEXT, {index, path})', 'show the tokens that a search index makes of a text'],
        ['explain().find(FILTER)', 'shows the query plan'],
        ['indexAdvice()', 'the costliest queries, and indexes to create or drop'],
        ['stats(), validate()', 'statistics; consistency check'],
        ['info()', 'configuration, state, and the lag of its mirror or sources'],
        ['renameCollection(NAME), drop()', 'renames or drops the collection'],
      ],
    ],
    stream: [
      'Change stream', [
        ['next(), hasNext()', 'wait for the next change'],
        ['tryNext()', 'the next change, or null if there is none within maxAwaitTimeMS'],
        ['forEach(FUNCTION)', 'calls a function for each change, until it returns false'],
        ['getResumeToken()', 'the place reached; continue there with watch([], {resumeAfter: TOKEN})'],
        ['acknowledge()', 'for watch([], {name: NAME}): the next stream of that name goes on after what was returned'],
        ['isClosed(), close()', 'whether it has ended; ends it'],
      ],
    ],
    session: [
      'Session', [
        ['getDatabase(NAME)', 'a database; what it and its collections do belongs to the session'],
        ['withTransaction(FUNCTION, OPTIONS)', 'runs a function in a transaction and commits it; calls it again after a conflict'],
        ['startTransaction(OPTIONS)', 'starts a transaction; options: readConcern, writeConcern, maxCommitTimeMS'],
        ['commitTransaction(), abortTransaction()', 'ends it with or without effect'],
        ['getOperationTime(), getClusterTime()', 'latest times that the session has seen'],
        ['advanceOperationTime(T), advanceClusterTime(T)', 'lets it see what another session saw'],
        ['id, getSessionId(), getOptions(), hasEnded()', 'about the session'],
        ['endSession()', 'ends it and aborts its transaction'],
      ],
    ],
    rs: [
      'Replica set', [
        ['rs.status(), rs.conf(), rs.hello()', 'state and configuration'],
        ['rs.initiate(CONFIG)', 'initiates the set'],
        ['rs.add(HOST), rs.addArb(HOST), rs.remove(HOST)', 'add or remove members'],
        ['rs.reconfig(CONFIG)', 'changes the configuration'],
        ['rs.reconfigForPSASet(INDEX, CONFIG)', 'the same in two steps, to add a voting member to a set with an arbiter'],
        ['rs.stepDown(SECONDS), rs.freeze(SECONDS)', 'primary steps down; member does not seek election'],
        ['rs.syncFrom(HOST)', 'sets the sync source'],
        ['rs.resync(OPTIONS)', 'replaces the data of this member by a copy of another one'],
        ['rs.printReplicationInfo()', 'size and time range of the oplog'],
        ['rs.printSecondaryReplicationInfo()', 'replication lag of the secondaries'],
        ['rs.report()', 'collections, mirrors and sources, with their lag'],
        ['setDatabaseForClusterReplication(DB, BOOL)', 'turns the replication to other clusters on or off'],
        ['getDatabaseClusterReplicationStatus()', 'the databases and their roles in it'],
        ['getMasterReplicationStatus(N), getRecentSlaveReplicationInfo()', 'tasks and replicas, at the origin'],
        ['getSlaveReplicationStatus(N), getClusterReplicationMetrics(SECONDS)', 'tasks and their rate, at a replica'],
        ['stopClusterReplication(), startClusterReplication()', 'pause and resume it; skipClusterReplicationTask(N) leaves out a task that fails'],
        ['takeOverClusterReplication()', 'makes the databases of a replica writable'],
        ['rs.secondaryOk()', 'allows reads from secondaries'],
      ],
    ],
  };

  const lineWidth = 80;
  const indent = 38;
  /** Breaks a text into lines that fit next to the first column. */
  const wrapped = (text) => {
    const lines = [''];
    for (const word of text.split(' ')) {
      const longer = `${lines.at(-1)} ${word}`.trim();
      if (longer.length > lineWidth - indent) {
        lines.push(word);
      } else {
        lines[lines.length - 1] = longer;
      }
    }
    return lines;
  };
  /** A line of help; a long first column has a line of its own. */
  const entry = ([what, why]) => {
    const start = `  ${what}`;
    const own = start.length > indent - 2;
    const [first, ...others] = own ? ['', ...wrapped(why)] : wrapped(why);
    const rest = others.map((line) => ' '.repeat(indent) + line);
    return [own ? start : start.padEnd(indent) + first, ...rest].join('\n');
  };

  tap.helpOf = (topic) => {
    const [title, lines] = texts[topic];
    return { _kind: 'shown', _shown: () => [`${title}:`, ...lines.map(entry)].join('\n'), __proto__: null };
  };

  /** The public methods of a type, for completion. */
  const methods = (type) =>
    type === null || type === Object.prototype ? []
      : [...Object.getOwnPropertyNames(type).filter((name) => !name.startsWith('_') && name !== 'constructor'),
        ...methods(Object.getPrototypeOf(type))];
  tap.methodsOf = methods;
  tap.namesOf = (what) => {
    switch (what) {
      case 'database':
        return methods(tap.Database.prototype);
      case 'collection':
        return methods(tap.Collection.prototype);
      case 'cursor':
        return methods(tap.cursors.FindCursor.prototype);
      case 'session':
        return methods(tap.Session.prototype);
      case 'rs':
        return Object.keys(globalThis.rs);
      case 'show':
        return tap.shows;
      default:
        return Object.getOwnPropertyNames(globalThis);
    }
  };
})
