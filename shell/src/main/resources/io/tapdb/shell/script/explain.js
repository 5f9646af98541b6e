// SPDX-License-Identifier: Apache-2.0
// db.coll.explain(): the methods of a collection, but they return the query plan.
(function (tap) {
  'use strict';

  /** A query that is explained when it is printed or `finish` is called. */
  class ExplainableCursor {
    constructor(cursor, verbosity) {
      Object.assign(this, { _cursor: cursor, _verbosity: verbosity });
      for (const step of ['sort', 'limit', 'skip', 'hint', 'projection', 'batchSize', 'collation', 'min', 'max', 'comment', 'maxTimeMS']) {
        this[step] = (...all) => {
          this._cursor[step](...all);
          return this;
        };
      }
    }
    get _kind() {
      return 'deferred';
    }
    finish() {
      return this._cursor.explain(this._verbosity);
    }
    next() {
      return this.finish();
    }
  }

  class Explainable {
    constructor(collection, verbosity) {
      Object.assign(this, { _collection: collection, _verbosity: tap.verbosity(verbosity) });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return `Explainable(${this._collection.getFullName()})`;
    }
    getCollection() {
      return this._collection;
    }
    getVerbosity() {
      return this._verbosity;
    }
    setVerbosity(verbosity) {
      this._verbosity = tap.verbosity(verbosity);
    }
    _explain(command, ...fields) {
      const name = this._collection.getName();
      return this._collection.getDB()._explain(Object.assign({ [command]: name }, ...fields), this._verbosity);
    }
    find(filter = {}, projection, options = {}) {
      return new ExplainableCursor(this._collection.find(filter, projection, options), this._verbosity);
    }
    findOne(filter = {}, projection, options = {}) {
      return this.find(filter, projection, options).limit(1).finish();
    }
    aggregate(...all) {
      const [pipeline, options = {}] = Array.isArray(all[0]) ? all : [all];
      return this._collection.aggregate(pipeline, { ...options, explain: this._verbosity });
    }
    count(query = {}, options = {}) {
      return this._explain('count', { query }, options);
    }
    distinct(key, query = {}, options = {}) {
      return this._explain('distinct', { key, query }, options);
    }
    mapReduce(map, reduce, options = {}) {
      return this._explain('mapReduce', { map, reduce }, typeof options === 'string' ? { out: options } : options);
    }
    update(filter, update, options = {}) {
      const { multi = false, upsert = false, ...others } = options;
      return this._explain('update', { updates: [{ q: filter, u: update, multi, upsert, ...others }] });
    }
    updateOne(filter, update, options = {}) {
      return this.update(filter, update, { ...options, multi: false });
    }
    updateMany(filter, update, options = {}) {
      return this.update(filter, update, { ...options, multi: true });
    }
    remove(filter, options = {}) {
      const { justOne = false, ...others } = typeof options === 'boolean' ? { justOne: options } : options;
      return this._explain('delete', { deletes: [{ q: filter, limit: justOne ? 1 : 0, ...others }] });
    }
    deleteOne(filter, options = {}) {
      return this.remove(filter, { ...options, justOne: true });
    }
    deleteMany(filter, options = {}) {
      return this.remove(filter, options);
    }
    findAndModify(options) {
      return this._explain('findAndModify', options);
    }
    findOneAndUpdate(query, update, options = {}) {
      const { projection, returnDocument, returnNewDocument = returnDocument === 'after', ...others } = options;
      return this.findAndModify(tap.given({ query, update, fields: projection, new: returnNewDocument, ...others }));
    }
    findOneAndReplace(query, replacement, options) {
      return this.findOneAndUpdate(query, replacement, options);
    }
    findOneAndDelete(query, options = {}) {
      return this.findOneAndUpdate(query, undefined, { ...options, remove: true });
    }
  }

  tap.verbosity = (verbosity) =>
    verbosity === true ? 'allPlansExecution' : verbosity === false || verbosity === undefined ? 'queryPlanner' : verbosity;
  tap.Explainable = Explainable;
})
