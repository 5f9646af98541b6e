// SPDX-License-Identifier: Apache-2.0
// Sessions and their transactions.
(function (tap) {
  'use strict';
  const { host } = tap;

  const transient = 'TransientTransactionError';
  const unknownCommit = 'UnknownTransactionCommitResult';
  const maxTimeExpired = 50;
  const limitMillis = 120_000;
  const firstPauseMillis = 5;
  const longestPauseMillis = 500;

  const hasLabel = (error, label) => Array.isArray(error?.errorLabels) && error.errorLabels.includes(label);

  /** Runs a generator to its end. If it yields a promise, the rest follows later and the result is a promise too. */
  const run = (steps, how, value) => {
    let step = steps[how](value);
    while (!step.done) {
      if (typeof step.value?.then === 'function') {
        return step.value.then((result) => run(steps, 'next', result), (error) => run(steps, 'throw', error));
      }
      step = steps.next(step.value);
    }
    return step.value;
  };

  /** The limit after which a failure is reported instead of trying again. */
  class Deadline {
    constructor() {
      this._end = Date.now() + limitMillis;
    }
    check(pauseMillis, error) {
      if (Date.now() + pauseMillis >= this._end) {
        error.message = `The transaction did not succeed within ${limitMillis / 1000} s; the last failure was: ${error.message}`;
        throw error;
      }
    }
  }

  const commit = (session, deadline) => {
    for (;;) {
      try {
        session.commitTransaction();
        return;
      } catch (error) {
        if (!hasLabel(error, unknownCommit) || error.code === maxTimeExpired) {
          throw error;
        }
        deadline.check(0, error);
      }
    }
  };

  /** Calls the function in a transaction until that is committed or fails for good. */
  function* attempts(session, action, options) {
    const deadline = new Deadline();
    for (let longest = firstPauseMillis; ; longest = Math.min(longest * 1.5, longestPauseMillis)) {
      session.startTransaction(options);
      try {
        const result = yield action(session);
        if (session._isActive()) {
          commit(session, deadline);
        }
        return result;
      } catch (error) {
        if (session._isActive()) {
          session.abortTransaction();
        }
        if (!hasLabel(error, transient)) {
          throw error;
        }
        const pause = Math.random() * longest;
        deadline.check(pause, error);
        host.sleep(pause);
      }
    }
  }

  /** A session; the databases that it returns, and their collections, run their commands in it. */
  class Session {
    constructor(connection, options) {
      Object.defineProperties(this, {
        _connection: { value: connection },
        _options: { value: options },
        _client: { value: host.startSession(connection._client, options) },
        _waiting: { value: false, writable: true },
        _ended: { value: false, writable: true },
      });
    }
    get _kind() {
      return 'shown';
    }
    _shown() {
      return host.pretty(this.id, true);
    }
    _isActive() {
      return host.hasActiveTransaction(this._client);
    }
    get id() {
      return host.sessionId(this._client);
    }
    getSessionId() {
      return this.id;
    }
    getOptions() {
      return this._options;
    }
    getDatabase(name) {
      return tap.database(this._connection, name, this);
    }
    hasEnded() {
      return this._ended;
    }
    endSession() {
      if (this._waiting) {
        throw new Error('withTransaction has not finished: put await in front of it, because its function is asynchronous');
      }
      host.endSession(this._client);
      this._ended = true;
    }
    getOperationTime() {
      return host.operationTime(this._client) ?? undefined;
    }
    advanceOperationTime(time) {
      host.advanceSession(this._client, time, null);
    }
    getClusterTime() {
      return host.clusterTime(this._client) ?? undefined;
    }
    advanceClusterTime(time) {
      host.advanceSession(this._client, null, time);
    }
    startTransaction(options = {}) {
      host.startTransaction(this._client, options);
    }
    commitTransaction() {
      host.commitTransaction(this._client);
    }
    abortTransaction() {
      host.abortTransaction(this._client);
    }
    withTransaction(action, options = {}) {
      if (typeof action !== 'function') {
        throw new TypeError('withTransaction takes a function');
      }
      const result = run(attempts(this, action, options), 'next');
      if (typeof result?.then !== 'function') {
        return result;
      }
      this._waiting = true;
      return result.finally(() => {
        this._waiting = false;
      });
    }
    help() {
      return tap.helpOf('session');
    }
  }

  tap.Session = Session;
  tap.withHints(Session.prototype, 'session');
})
