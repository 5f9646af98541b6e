// SPDX-License-Identifier: Apache-2.0
// Connections.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  /** A connection to a server or a set. */
  class Mongo {
    constructor(client) {
      Object.defineProperty(this, '_client', { value: client });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return this.getURI();
    }
    getURI() {
      return host.uri(this._client);
    }
    getDB(name) {
      return tap.database(this, name);
    }
    getCollection(namespace) {
      const [, database, collection] = /^([^.]+)\.(.+)$/s.exec(namespace) ?? [];
      if (database === undefined) {
        throw new TypeError(`'${namespace}' is not of the form DATABASE.COLLECTION`);
      }
      return this.getDB(database).getCollection(collection);
    }
    getDBs(options = {}) {
      return this.getDB('admin').runCommand({ listDatabases: 1, ...options });
    }
    getDBNames(options) {
      return this.getDBs(options).databases.map((database) => database.name);
    }
    watch(pipeline, options) {
      return new tap.cursors.ChangeStreamCursor(this._client, null, null, pipeline, options);
    }
    startSession(options = {}) {
      return new tap.Session(this, options);
    }
    getReadPref() {
      return host.settings(this._client).readPreference;
    }
    getReadPrefMode() {
      return this.getReadPref().mode;
    }
    getReadPrefTagSet() {
      return this.getReadPref().tags;
    }
    setReadPref(mode, tags) {
      host.changeSettings(this._client, { readPreference: typeof mode === 'object' ? mode : tap.given({ mode, tags }) });
    }
    setSecondaryOk() {
      if (this.getReadPrefMode() === 'primary') {
        this.setReadPref('primaryPreferred');
      }
    }
    getReadConcern() {
      return host.settings(this._client).readConcern?.level;
    }
    setReadConcern(level) {
      host.changeSettings(this._client, { readConcern: level });
    }
    getWriteConcern() {
      const concern = host.settings(this._client).writeConcern;
      return concern?.wtimeout === undefined ? concern : { ...concern, wtimeout: Number(concern.wtimeout) };
    }
    setWriteConcern(w, wtimeout, j) {
      host.changeSettings(this._client, { writeConcern: typeof w === 'object' ? w : tap.given({ w, wtimeout, j }) });
    }
    close() {
      host.disconnect(this._client);
    }
  }
  tap.withHints(Mongo.prototype, 'Mongo');
  tap.Mongo = Mongo;

  const open = (address, user = null, password = null) =>
    new Mongo(address === undefined ? host.mainClient() : host.connect(String(address), user, password));
  global.Mongo = tap.standingFor(Mongo, function (address) {
    return open(address);
  });
  global.connect = (address, user, password) => {
    const connection = open(address, user, user === undefined ? null : password ?? host.askPassword());
    return connection.getDB(host.databaseOfUri(connection._client));
  };
})
