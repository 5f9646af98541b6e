// SPDX-License-Identifier: Apache-2.0
// The builder of bulk writes that initializeOrderedBulkOp and initializeUnorderedBulkOp return.
(function (tap) {
  'use strict';

  const groups = { insertOne: 'insert', updateOne: 'update', updateMany: 'update', replaceOne: 'update', deleteOne: 'remove', deleteMany: 'remove' };

  /** The documents that the next update or delete of a bulk write is about. */
  class BulkFind {
    constructor(bulk, filter) {
      Object.defineProperties(this, { _bulk: { value: bulk }, _fields: { value: { filter } } });
    }
    _with(fields) {
      Object.assign(this._fields, fields);
      return this;
    }
    _add(name, fields) {
      return this._bulk._add(name, { ...this._fields, ...fields });
    }
    upsert() {
      return this._with({ upsert: true });
    }
    collation(collation) {
      return this._with({ collation });
    }
    arrayFilters(arrayFilters) {
      return this._with({ arrayFilters });
    }
    hint(hint) {
      return this._with({ hint });
    }
    update(update) {
      return this._add('updateMany', { update });
    }
    updateOne(update) {
      return this._add('updateOne', { update });
    }
    replaceOne(replacement) {
      return this._add('replaceOne', { replacement });
    }
    delete() {
      return this._add('deleteMany');
    }
    deleteOne() {
      return this._add('deleteOne');
    }
    remove() {
      return this.delete();
    }
    removeOne() {
      return this.deleteOne();
    }
  }

  return class Bulk {
    constructor(collection, options) {
      Object.defineProperties(this, {
        _collection: { value: collection }, _options: { value: options }, _operations: { value: [] }, _done: { value: false, writable: true },
      });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return tap.host.pretty(this.toJSON(), true);
    }
    _add(name, fields) {
      this._operations.push({ [name]: fields });
      return this;
    }
    insert(document) {
      return this._add('insertOne', { document });
    }
    find(filter) {
      return new BulkFind(this, filter);
    }
    execute(writeConcern) {
      if (this._done) {
        throw new Error('The bulk write has been executed already');
      }
      this._done = true;
      return this._collection.bulkWrite(this._operations, { ...this._options, ...tap.given({ writeConcern }) });
    }
    toJSON() {
      const all = this._operations.map((one) => groups[Object.keys(one)[0]]);
      const count = (group) => all.filter((one) => one === group).length;
      const nBatches = this._options.ordered ? all.filter((one, i) => one !== all[i - 1]).length : new Set(all).size;
      return { nInsertOps: count('insert'), nUpdateOps: count('update'), nRemoveOps: count('remove'), nBatches };
    }
    toString() {
      return JSON.stringify(this);
    }
  };
})
