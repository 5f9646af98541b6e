// SPDX-License-Identifier: Apache-2.0
// Collections and their methods.
(function (tap) {
  'use strict';
  const { host } = tap;
  const { FindCursor } = tap.cursors;

  const changes = (update) =>
    Array.isArray(update) || Object.keys(update).some((name) => name.startsWith('$'));

  /** The options of legacy methods, which also take two booleans: upsert and multi. */
  const oldOptions = (options, multi) =>
    typeof options === 'object' && options !== null ? options : { upsert: options === true, multi: multi === true };

  class Collection {
    constructor(database, name) {
      if (typeof name !== 'string' || name === '') {
        throw new TypeError('A collection has a name');
      }
      Object.defineProperties(this, { _database: { value: database }, _name: { value: name } });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return tap.host.printable(this.getFullName());
    }
    toString() {
      return this.getFullName();
    }
    getName() {
      return this._name;
    }
    getFullName() {
      return `${this._database.getName()}.${this._name}`;
    }
    getDB() {
      return this._database;
    }
    getMongo() {
      return this._database.getMongo();
    }
    getCollection(name) {
      return this._database.getCollection(`${this._name}.${name}`);
    }
    _host(operation, ...rest) {
      return host[operation](this._database._client(), this._database.getName(), this._name, ...rest);
    }
    _run(command, ...fields) {
      return this._database.runCommand(Object.assign({ [command]: this._name }, ...fields));
    }
    _change(command, ...fields) {
      return this._database._change(Object.assign({ [command]: this._name }, ...fields));
    }
    _writeOne(operation, ...rest) {
      return tap.writingOne(() => this._host(operation, ...rest));
    }
    runCommand(command, fields = {}) {
      return typeof command === 'string' ? this._run(command, fields) : this._database.runCommand(command);
    }

    find(filter = {}, projection, options = {}) {
      const query = filter instanceof tap.types.ObjectId ? { _id: filter } : filter;
      return new FindCursor(this, query, { ...options, projection: projection ?? options?.projection });
    }
    findOne(filter = {}, projection, options = {}) {
      const all = this.find(filter, projection, options).limit(1);
      return all._with('singleBatch', true).next();
    }
    aggregate(...all) {
      return tap.aggregate(this._database, this._name, all);
    }
    watch(pipeline, options) {
      const { ChangeStreamCursor } = tap.cursors;
      return new ChangeStreamCursor(this._database._client(), this._database.getName(), this._name, pipeline, options);
    }
    dropReader(name) {
      return this._run('dropReader', { name });
    }
    countDocuments(filter = {}, options = {}) {
      return this._host('countDocuments', filter, options);
    }
    estimatedDocumentCount(options = {}) {
      return this._host('estimatedDocumentCount', options);
    }
    count(filter = {}, options = {}) {
      return this._run('count', { query: filter }, tap.given(options)).n;
    }
    distinct(field, filter = {}, options = {}) {
      return this._host('distinct', field, filter, options);
    }
    mapReduce(map, reduce, options = {}) {
      const fields = typeof options === 'string' ? { out: options } : tap.given(options);
      return this[fields.out?.inline ? '_run' : '_change']('mapReduce', { map, reduce }, fields);
    }

    insertOne(document, options = {}) {
      return this._writeOne('insertOne', document, options);
    }
    insertMany(documents, options = {}) {
      return tap.writingMany((index) => documents[index], () => this._host('insertMany', documents, options));
    }
    insert(documents, options = {}) {
      return this.insertMany(Array.isArray(documents) ? documents : [documents], options);
    }
    updateOne(filter, update, options = {}) {
      return this._writeOne('updateOne', filter, update, options);
    }
    updateMany(filter, update, options = {}) {
      return this._writeOne('updateMany', filter, update, options);
    }
    replaceOne(filter, replacement, options = {}) {
      return this._writeOne('replaceOne', filter, replacement, options);
    }
    update(filter, update, options = {}, asMulti = false) {
      const { multi, ...others } = oldOptions(options, asMulti);
      if (!changes(update)) {
        return this.replaceOne(filter, update, others);
      }
      return multi ? this.updateMany(filter, update, others) : this.updateOne(filter, update, others);
    }
    deleteOne(filter, options = {}) {
      return this._writeOne('deleteOne', filter, options);
    }
    deleteMany(filter, options = {}) {
      return this._writeOne('deleteMany', filter, options);
    }
    remove(filter, options = {}) {
      const { justOne, ...others } = typeof options === 'object' ? options : { justOne: options === true };
      return justOne ? this.deleteOne(filter, others) : this.deleteMany(filter, others);
    }
    bulkWrite(operations, options = {}) {
      const inserted = (index) => operations[index].insertOne?.document;
      const result = tap.writingMany((index) => inserted(index) ?? operations[index], () => this._host('bulkWrite', operations, options));
      Object.entries(result.insertedIds).forEach(([index, id]) => giveId(inserted(index), id));
      return result;
    }
    initializeOrderedBulkOp(options = {}) {
      return new (tap.part('bulk'))(this, { ...options, ordered: true });
    }
    initializeUnorderedBulkOp(options = {}) {
      return new (tap.part('bulk'))(this, { ...options, ordered: false });
    }
    findOneAndUpdate(filter, update, options = {}) {
      return this._writeOne('findOneAndUpdate', filter, update, options);
    }
    findOneAndReplace(filter, replacement, options = {}) {
      return this._writeOne('findOneAndReplace', filter, replacement, options);
    }
    findOneAndDelete(filter, options = {}) {
      return this._writeOne('findOneAndDelete', filter, options);
    }
    findAndModify(options) {
      return this._change('findAndModify', options).value ?? null;
    }

    createIndex(keys, options, quorum) {
      return this.createIndexes([keys], options, quorum)[0];
    }
    createIndexes(keys, options = {}, quorum = undefined) {
      const { commitQuorum = quorum, writeConcern, comment, maxTimeMS, ...ofIndex } = tap.given(options);
      const indexes = keys.map((key) => ({ key, name: ofIndex.name ?? tap.indexName(key), ...ofIndex }));
      this._change('createIndexes', { indexes, commitQuorum, writeConcern, comment, maxTimeMS });
      return indexes.map((index) => index.name);
    }
    ensureIndex(keys, options, quorum) {
      return this.createIndexes([keys], options, quorum);
    }
    reIndex() {
      return this._run('reIndex');
    }
    getIndexes() {
      return this._database._drain({ listIndexes: this._name, cursor: {} });
    }
    getIndices() {
      return this.getIndexes();
    }
    getIndexSpecs() {
      return this.getIndexes();
    }
    getIndexKeys() {
      return this.getIndexes().map((index) => index.key);
    }
    dropIndex(index) {
      if (index === '*') {
        throw new Error("dropIndex drops one index; dropIndexes() drops all but that on _id");
      }
      return this._change('dropIndexes', { index });
    }
    dropIndexes(index = '*') {
      return this._change('dropIndexes', { index });
    }
    hideIndex(index) {
      return this._hide(index, true);
    }
    unhideIndex(index) {
      return this._hide(index, false);
    }
    _hide(index, hidden) {
      const which = typeof index === 'string' ? { name: index } : { keyPattern: index };
      return this._change('collMod', { index: { ...which, hidden } });
    }

    /** Takes a name, a type and a definition, of which the first two may be left out; or all in one document. */
    createSearchIndex(...all) {
      const [name, type] = all.filter((each) => typeof each === 'string');
      const given = all.find((each) => typeof each === 'object' && each !== null);
      if (given === undefined) {
        throw new TypeError('A search index has a definition, such as {mappings: {dynamic: true}}');
      }
      const index = name === undefined && 'definition' in given ? given : { name, type, definition: given };
      return this.createSearchIndexes([index])[0];
    }
    createSearchIndexes(indexes) {
      const reply = this._change('createSearchIndexes', { indexes: indexes.map((index) => tap.given(index)) });
      return reply.indexesCreated.map((index) => index.name);
    }
    getSearchIndexes(name) {
      const which = typeof name === 'string' ? { name } : {};
      return this._database._drain({ aggregate: this._name, pipeline: [{ $listSearchIndexes: which }], cursor: {} });
    }
    analyzeSearchText(text, options) {
      return this._run('analyzeSearchText', { text }, tap.given(options));
    }
    updateSearchIndex(name, definition) {
      this._change('updateSearchIndex', { name, definition });
    }
    dropSearchIndex(name) {
      try {
        this._change('dropSearchIndex', { name });
      } catch (error) {
        if (error.code !== tap.NAMESPACE_NOT_FOUND) {
          throw error;
        }
      }
    }

    drop(options = {}) {
      try {
        this._change('drop', options);
        return true;
      } catch (error) {
        if (error.code === tap.NAMESPACE_NOT_FOUND) {
          return false;
        }
        throw error;
      }
    }
    renameCollection(to, dropTarget = false) {
      const database = this._database.getName();
      return this._database.getSiblingDB('admin')._change({
        renameCollection: this.getFullName(), to: `${database}.${to}`, dropTarget,
      });
    }
    exists() {
      return this._database.getCollectionInfos({ name: this._name })[0] ?? null;
    }
    isCapped() {
      return this.exists()?.options?.capped === true;
    }
    convertToCapped(size) {
      return this._change('convertToCapped', { size });
    }
    stats(options = {}) {
      const { indexDetails, indexDetailsKey, indexDetailsName, ...fields } = typeof options === 'number' ? { scale: options } : options;
      return this._run('collStats', fields);
    }
    dataSize() {
      return this.stats().size;
    }
    storageSize() {
      return this.stats().storageSize;
    }
    totalIndexSize() {
      return this.stats().totalIndexSize;
    }
    totalSize() {
      const { storageSize, totalIndexSize } = this.stats();
      return storageSize + totalIndexSize;
    }
    latencyStats(options = {}) {
      return this.aggregate([{ $collStats: { latencyStats: options } }]).toArray();
    }
    validate(options = {}) {
      return this._run('validate', typeof options === 'boolean' ? { full: options } : options);
    }
    getPlanCache() {
      return {
        list: (pipeline = []) => this.aggregate([{ $planCacheStats: {} }, ...pipeline]).toArray(),
        clear: () => this._run('planCacheClear'),
        clearPlansByQuery: (query, projection, sort) => this._run('planCacheClear', tap.given({ query, projection, sort })),
      };
    }
    explain(verbosity = 'queryPlanner') {
      return new tap.Explainable(this, verbosity);
    }
    help() {
      return tap.helpOf('collection');
    }
  }

  /** Sets the generated `_id` on a document; mongosh does that in bulk writes only. */
  const giveId = (document, id) => {
    if (Object.isExtensible(document) && (document._id ?? null) === null) {
      document._id = id;
    }
  };
  tap.NAMESPACE_NOT_FOUND = 26;
  tap.indexName = (keys) =>
    (keys instanceof Map ? [...keys] : Object.entries(keys)).map(([name, kind]) => `${name}_${kind}`).join('_');

  /** What the proxy of a collection wraps: a function, so that calling a misspelt method can be explained. */
  const callable = (collection) => {
    const target = () => {};
    delete target.name;
    delete target.length;
    Object.defineProperties(target, Object.getOwnPropertyDescriptors(collection));
    return Object.setPrototypeOf(target, Collection.prototype);
  };

  /** `db.stock.findd()` calls the collection `stock.findd`, because unknown properties are collections. */
  const called = (name) => {
    const dot = name.lastIndexOf('.');
    const owner = dot < 0 ? 'db' : `db.${name.slice(0, dot)}`;
    return tap.noFunction(owner, name.slice(dot + 1), tap.namesOf(dot < 0 ? 'database' : 'collection'));
  };

  /** `await` takes a database or collection for a promise if its property `then` can be called. */
  const wrapped = (collection) => (/(^|\.)then$/.test(collection._name) ? collection : callable(collection));

  /** A collection whose unknown properties are collections with a dotted name: `db.a.b` is `a.b`. */
  tap.collection = (database, name) =>
    new Proxy(wrapped(new Collection(database, name)), {
      get(target, property, self) {
        return typeof property === 'symbol' || property in target
          ? Reflect.get(target, property, self)
          : target.getCollection(property);
      },
      apply: () => called(name),
    });
  tap.Collection = Collection;
})
