// SPDX-License-Identifier: Apache-2.0
// Databases, with the methods of `db`.
(function (tap) {
  'use strict';
  const { host } = tap;

  class Database {
    constructor(connection, name, session) {
      if (typeof name !== 'string' || name === '') {
        throw new TypeError('A database has a name');
      }
      Object.defineProperties(this, {
        _connection: { value: connection }, _databaseName: { value: name }, _session: { value: session },
      });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return host.printable(this._databaseName);
    }
    toString() {
      return this._databaseName;
    }
    _client() {
      return (this._session ?? this._connection)._client;
    }
    getName() {
      return this._databaseName;
    }
    getMongo() {
      return this._connection;
    }
    getSiblingDB(name) {
      return tap.database(this._connection, name, this._session);
    }
    getSisterDB(name) {
      return this.getSiblingDB(name);
    }
    getCollection(name) {
      return tap.collection(this, name);
    }
    runCommand(command, fields = {}) {
      const whole = typeof command === 'string' ? { [command]: 1, ...fields } : command;
      const options = typeof command === 'string' ? {} : tap.given({ readPreference: fields?.readPreference });
      return host.runCommand(this._client(), this._databaseName, whole, options);
    }
    /** Runs a command that writes, with the write concern of the connection unless it has its own. */
    _change(command) {
      const { writeConcern = host.commandConcern(this._client()) ?? undefined } = command;
      return this.runCommand(tap.given({ ...command, writeConcern }));
    }
    adminCommand(command, fields = {}) {
      return this.getSiblingDB('admin').runCommand(command, fields);
    }
    _explain(command, verbosity) {
      return this.runCommand({ explain: command, verbosity: tap.verbosity(verbosity) });
    }
    /** Runs a command that opens a cursor and returns all its documents. */
    _drain(command) {
      let { cursor } = this.runCommand(command);
      const all = cursor.firstBatch;
      const collection = cursor.ns.slice(cursor.ns.indexOf('.') + 1);
      while (cursor.id.toString() !== '0') {
        ({ cursor } = this.runCommand({ getMore: cursor.id, collection }));
        all.push(...cursor.nextBatch);
      }
      return all;
    }

    createCollection(name, options = {}) {
      return { ok: this._change({ create: name, ...options }).ok };
    }
    createView(name, source, pipeline, options = {}) {
      return this.createCollection(name, { viewOn: source, pipeline, ...options });
    }
    dropDatabase(options = {}) {
      const fields = options?.w === undefined ? options : { writeConcern: options };
      return { ok: this._change({ dropDatabase: 1, ...fields }).ok, dropped: this._databaseName };
    }
    getCollectionInfos(filter = {}, nameOnly = {}, authorizedCollections = false) {
      const options = typeof nameOnly === 'boolean' ? { nameOnly, authorizedCollections } : nameOnly;
      return this._drain({ listCollections: 1, filter, cursor: {}, ...options });
    }
    getCollectionNames() {
      return this.getCollectionInfos({}, { nameOnly: true, authorizedCollections: true }).map((info) => info.name).sort();
    }
    aggregate(...all) {
      return tap.aggregate(this, null, all);
    }
    watch(pipeline, options) {
      return new tap.cursors.ChangeStreamCursor(this._client(), this._databaseName, null, pipeline, options);
    }
    stats(scale = 1) {
      return this.runCommand({ dbStats: 1, ...(typeof scale === 'object' ? scale : { scale }) });
    }
    printCollectionStats() {
      const stored = { type: { $ne: 'view' }, name: { $not: /^system\.buckets\./ } };
      for (const { name } of this.getCollectionInfos(stored, { nameOnly: true })) {
        tap.print(host.printable(name));
        tap.print(this.getCollection(name).stats());
      }
    }

    hello() {
      return this.runCommand({ hello: 1 });
    }
    isMaster() {
      return this.runCommand({ isMaster: 1 });
    }
    version() {
      return this.serverBuildInfo().version;
    }
    serverBuildInfo() {
      return this.adminCommand({ buildInfo: 1 });
    }
    serverBits() {
      return this.serverBuildInfo().bits;
    }
    serverStatus(options = {}) {
      return this.adminCommand({ serverStatus: 1, ...options });
    }
    serverCmdLineOpts() {
      return this.adminCommand({ getCmdLineOpts: 1 });
    }
    hostInfo() {
      return this.adminCommand({ hostInfo: 1 });
    }
    listCommands() {
      return this.adminCommand({ listCommands: 1 }).commands;
    }
    commandHelp(name) {
      return this.listCommands()[name]?.help;
    }
    rotateCertificates(message) {
      return this.adminCommand(tap.given({ rotateCertificates: 1, message }));
    }
    setSecondaryOk() {
      this._connection.setSecondaryOk();
    }
    currentOp(options = {}) {
      return this.adminCommand({ currentOp: 1, ...(options === true ? { $all: true } : options) });
    }
    killOp(op) {
      return this.adminCommand({ killOp: 1, op });
    }
    fsyncLock() {
      return this.adminCommand({ fsync: 1, lock: true });
    }
    fsyncUnlock() {
      return this.adminCommand({ fsyncUnlock: 1 });
    }
    shutdownServer(options = {}) {
      return this.adminCommand({ shutdown: 1, ...options });
    }
    getLogComponents() {
      return this.adminCommand({ getParameter: 1, logComponentVerbosity: 1 }).logComponentVerbosity;
    }
    setLogLevel(verbosity, component = 'default') {
      const path = component === 'default' ? [] : component.split('.');
      const setting = path.reduceRight((inner, name) => ({ [name]: inner }), { verbosity });
      return this.adminCommand({ setParameter: 1, logComponentVerbosity: setting });
    }
    getProfilingStatus() {
      return this.runCommand({ profile: -1 });
    }
    setProfilingLevel(level, options = {}) {
      return this.runCommand({ profile: level, ...(typeof options === 'number' ? { slowms: options } : options) });
    }
    help() {
      return tap.helpOf('database');
    }
  }

  /** A database whose unknown properties are its collections. */
  tap.database = (connection, name, session) =>
    new Proxy(new Database(connection, name, session), {
      get(target, property, self) {
        return typeof property === 'symbol' || property in target
          ? Reflect.get(target, property, self)
          : target.getCollection(property);
      },
    });
  tap.Database = Database;
})
