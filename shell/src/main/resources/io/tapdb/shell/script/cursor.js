// SPDX-License-Identifier: Apache-2.0
// Cursors, and the options of queries.
(function (tap) {
  'use strict';
  const { host } = tap;

  /** Fetches documents on demand. The host reads `_kind`, `_open` and `_transforms`. */
  class Cursor {
    constructor(database) {
      this._database = database;
      this._handle = null;
      this._transforms = [];
      this._closed = false;
    }
    get _kind() {
      return 'cursor';
    }
    _open() {
      this._handle ??= this._start();
      return this._handle;
    }
    _notStarted() {
      if (this._handle !== null) {
        throw new Error('The cursor has been read from already: it cannot be changed any more');
      }
    }
    _transformed(document) {
      return this._transforms.reduce((value, change) => change(value), document);
    }
    hasNext() {
      return !this._closed && host.cursorHasNext(this._open());
    }
    next() {
      return this.hasNext() ? this._transformed(host.cursorNext(this._open())) : null;
    }
    tryNext() {
      const document = this._closed ? null : host.cursorTryNext(this._open());
      return document === null ? null : this._transformed(document);
    }
    map(change) {
      this._transforms.push(change);
      return this;
    }
    forEach(action) {
      while (this.hasNext()) {
        if (action(this.next()) === false) {
          break;
        }
      }
    }
    toArray() {
      const documents = this._closed ? [] : host.cursorRest(this._open());
      return this._transforms.length === 0 ? documents : documents.map((one) => this._transformed(one));
    }
    itcount() {
      if (this._transforms.length > 0) {
        return this.toArray().length;
      }
      return this._closed ? 0 : host.cursorCountRest(this._open());
    }
    isExhausted() {
      return this._closed || (this._handle !== null && !this.hasNext());
    }
    isClosed() {
      // hasNext of a tailable cursor would wait
      return this._options?.tailable ? this._closed : this.isExhausted();
    }
    close() {
      if (this._handle !== null) {
        host.cursorClose(this._handle);
      }
      this._closed = true;
    }
    pretty() {
      return this;
    }
    disableBlockWarnings() {
      return this;
    }
    *[Symbol.iterator]() {
      while (this.hasNext()) {
        yield this.next();
      }
    }
  }

  const directions = { asc: 1, ascending: 1, desc: -1, descending: -1 };
  const direction = (given = 1) => (typeof given === 'string' ? directions[given.toLowerCase()] ?? given : given);

  /** A sort is a document, a name, a pair of name and direction, or a list of names and pairs. */
  const sortOf = (keys) => {
    if (typeof keys === 'string') {
      return { [keys]: 1 };
    }
    if (typeof keys !== 'object') {
      return keys;
    }
    if (Array.isArray(keys) && typeof keys[0] === 'string' && typeof direction(keys[1] ?? '') === 'number') {
      return sortOf([keys]);
    }
    const pairs = Array.isArray(keys) || keys instanceof Map ? [...keys] : Object.entries(keys);
    return new Map(pairs.map((one) => (typeof one === 'string' ? [one, 1] : [one[0], direction(one[1])])));
  };

  /** A query that runs when its first document is requested. */
  class QueryCursor extends Cursor {
    constructor(database, options) {
      super(database);
      this._options = tap.given(options);
    }
    _with(name, value) {
      this._notStarted();
      this._options[name] = value;
      return this;
    }
    batchSize(count) {
      return this._with('batchSize', count);
    }
    maxTimeMS(millis) {
      return this._with('maxTimeMS', millis);
    }
    explain(verbosity) {
      const { readPreference, maxAwaitTimeMS, ...fields } = tap.given(this._options);
      return this._database._explain(this._command(fields), verbosity);
    }
  }

  class FindCursor extends QueryCursor {
    constructor(collection, filter, { sort, projection, limit, ...options }) {
      super(collection.getDB(), options);
      this._collection = collection;
      this._filter = filter;
      this.sort(sort).projection(projection).limit(limit);
    }
    _start() {
      const { _collection: collection, _filter: filter, _options: options } = this;
      return host.find(this._database._client(), this._database.getName(), collection.getName(), filter, options);
    }
    _command(fields) {
      return { find: this._collection.getName(), filter: this._filter, ...fields };
    }
    sort(keys) {
      return this._with('sort', sortOf(keys ?? undefined));
    }
    projection(fields) {
      return this._with('projection', Array.isArray(fields) ? Object.fromEntries(fields.map((name) => [name, 1])) : fields ?? undefined);
    }
    /** A negative limit also ends the query with its first batch. */
    limit(count) {
      return count < 0 ? this._with('limit', -count)._with('singleBatch', true) : this._with('limit', count);
    }
    skip(count) {
      return this._with('skip', count);
    }
    hint(index) {
      return this._with('hint', index);
    }
    maxAwaitTimeMS(millis) {
      return this._with('maxAwaitTimeMS', millis);
    }
    comment(text) {
      return this._with('comment', text);
    }
    collation(rules) {
      return this._with('collation', rules);
    }
    min(keys) {
      return this._with('min', keys);
    }
    max(keys) {
      return this._with('max', keys);
    }
    returnKey(only = true) {
      return this._with('returnKey', only);
    }
    showRecordId(show = true) {
      return this._with('showRecordId', show);
    }
    allowDiskUse(allow = true) {
      return this._with('allowDiskUse', allow);
    }
    noCursorTimeout(keep = true) {
      return this._with('noCursorTimeout', keep);
    }
    tailable({ awaitData = false } = {}) {
      return this._with('tailable', true)._with('awaitData', awaitData);
    }
    readConcern(level) {
      return this._with('readConcern', { level });
    }
    readPref(mode, tags) {
      return this._with('readPreference', typeof mode === 'object' ? mode : tap.given({ mode, tags }));
    }
    allowPartialResults() {
      return this._with('allowPartialResults', true);
    }
    oplogReplay() {
      return this._with('oplogReplay', true);
    }
    /** Counts the matching documents, respecting skip and limit. */
    count() {
      const { hint, collation, maxTimeMS, readConcern, readPreference, skip, limit } = this._options;
      const options = { hint, collation, maxTimeMS, readConcern, readPreference, skip, limit: Number(limit) || undefined };
      return this._collection.countDocuments(this._filter, options);
    }
    size() {
      return this.count();
    }
  }

  class AggregationCursor extends QueryCursor {
    constructor(database, collection, pipeline, { cursor, ...options }) {
      super(database, { ...cursor, ...options });
      this._collection = collection;
      this._pipeline = [...pipeline];
    }
    _start() {
      return host.aggregate(this._database._client(), this._database.getName(), this._collection, this._pipeline, this._options);
    }
    _command({ batchSize, ...fields }) {
      return { aggregate: this._collection ?? 1, pipeline: this._pipeline, cursor: {}, ...fields };
    }
    _then(stage) {
      this._notStarted();
      this._pipeline.push(stage);
      return this;
    }
    sort(keys) {
      return this._then({ $sort: keys });
    }
    skip(count) {
      return this._then({ $skip: count });
    }
    projection(fields) {
      return this._then({ $project: fields });
    }
  }

  /** Takes a pipeline and options, or stages. A pipeline that writes runs at once, since nobody reads its cursor. */
  tap.aggregate = (database, collection, given) => {
    const [pipeline, all] = Array.isArray(given[0]) ? given : [given];
    const { explain, ...options } = all ?? {};
    const cursor = new AggregationCursor(database, collection, pipeline, options);
    if (explain) {
      return cursor.explain(explain === true ? 'queryPlanner' : explain);
    }
    if (pipeline.some((stage) => stage?.$out !== undefined || stage?.$merge !== undefined)) {
      cursor._open();
    }
    return cursor;
  };

  /** The fields that have a value. */
  tap.given = (fields) => Object.fromEntries(Object.entries(fields ?? {}).filter(([, value]) => value !== undefined));

  tap.cursors = { Cursor, FindCursor, AggregationCursor };
  tap.withHints(Cursor.prototype, 'cursor');
})
