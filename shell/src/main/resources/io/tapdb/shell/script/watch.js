// SPDX-License-Identifier: Apache-2.0
// Change streams.
(function (tap) {
  'use strict';
  const { host } = tap;

  /** The changes of a collection, a database or, without a name, of all databases. */
  class ChangeStreamCursor extends tap.cursors.Cursor {
    constructor(client, database, collection, pipeline = [], options = {}) {
      super(null);
      const [stages, settings] = Array.isArray(pipeline) ? [pipeline, options] : [[], pipeline];
      this._handle = host.watch(client, database, collection, stages, settings);
    }
    get _kind() {
      return 'stream';
    }
    getResumeToken() {
      return host.streamToken(this._handle) ?? undefined;
    }
    acknowledge() {
      host.streamAcknowledge(this._handle);
    }
    isClosed() {
      return host.streamHasEnded(this._handle);
    }
    isExhausted() {
      return this.isClosed();
    }
    /** The changes that are there now; a loop over the stream ends with them. */
    *[Symbol.iterator]() {
      for (let change = this.tryNext(); change !== null; change = this.tryNext()) {
        yield change;
      }
    }
    toArray() {
      return [...this];
    }
    itcount() {
      return this.toArray().length;
    }
    help() {
      return tap.helpOf('stream');
    }
  }
  tap.cursors.ChangeStreamCursor = ChangeStreamCursor;
})
