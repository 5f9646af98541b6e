// SPDX-License-Identifier: Apache-2.0
// Errors of the server and the driver, for scripts to catch. They have the names and fields of those of mongosh.
(function (tap, global) {
  'use strict';

  /** Adds properties that a printed or stored error does not show. */
  const hide = (object, properties) =>
    Object.entries(properties).forEach(([name, value]) => Object.defineProperty(object, name, { value, writable: true, configurable: true }));

  /** An error with labels, which say what a program can do about it. */
  class MongoError extends Error {
    constructor(message, { errorLabels = [], cause, reply, ...facts } = {}) {
      super(message, cause === undefined ? undefined : { cause });
      hide(this, { name: new.target.name, errmsg: message, errorLabels, reply });
      Object.assign(this, facts);
    }
    hasErrorLabel(label) {
      return this.errorLabels.includes(label);
    }
  }

  /** A command failed on the server. The error has the fields of `errorResponse`; `reply` is the whole reply. */
  class MongoServerError extends MongoError {
    constructor(message, { errorResponse, ...facts } = {}) {
      const { errmsg, ...told } = errorResponse ?? {};
      super(message, { errorResponse, ...told, ...facts });
    }
  }

  /** A write was done, but its write concern is not met. */
  class MongoWriteConcernError extends MongoServerError {}

  /** Some writes failed: `writeErrors` lists them, `result` tells what the others did. */
  class MongoBulkWriteError extends MongoServerError {
    constructor(message, facts) {
      super(message, facts);
      const { acknowledged, ...counts } = this.result ?? {};
      hide(this, counts);
    }
    /** The failure of a single write has `writeErrors` too. */
    static [Symbol.hasInstance](error) {
      return Function.prototype[Symbol.hasInstance].call(this, error) || (error instanceof MongoServerError && 'writeErrors' in error);
    }
  }

  /** A failure of the connection or of the client itself. */
  class MongoDriverError extends MongoError {
    constructor(message, name, facts) {
      super(message, facts);
      this.name = name;
    }
  }

  const errorFrom = ({ kind, message, cause, ...facts }) => {
    const all = cause === undefined ? facts : { ...facts, cause: errorFrom(cause) };
    switch (kind) {
      case 'server':
        return new MongoServerError(message, { errorResponse: facts.reply, ...all });
      case 'writeConcern':
        return new MongoWriteConcernError(message, { errorResponse: facts.reply.writeConcernError, ...all });
      case 'bulkWrite':
        return new MongoBulkWriteError(message, all);
      case 'file':
        return Object.assign(new Error(message), facts);
      default:
        return new MongoDriverError(message, kind, all);
    }
  };
  /** Throws the error that the host describes. */
  tap.raise = (info) => {
    throw errorFrom(info);
  };

  /** Runs one write, whose failure is reported as that of a command. */
  tap.writingOne = (write) => {
    try {
      return write();
    } catch (error) {
      if (!(error instanceof MongoBulkWriteError)) {
        throw error;
      }
      const { message, errorLabels, cause, reply, codeName, writeErrors, result } = error;
      const single = new MongoServerError(message, { errorResponse: writeErrors[0], errorLabels, cause, reply });
      hide(single, { codeName, writeErrors, result });
      throw single;
    }
  };

  /** Runs several writes; each that fails tells its operation. */
  tap.writingMany = (operationAt, write) => {
    try {
      return write();
    } catch (error) {
      for (const one of error instanceof MongoBulkWriteError ? error.writeErrors : []) {
        const op = operationAt(one.index);
        hide(one, { err: { ...one, op }, getOperation: () => op });
      }
      throw error;
    }
  };

  Object.assign(global, { TapServerError: MongoServerError, TapBulkWriteError: MongoBulkWriteError, TapClientError: MongoDriverError });
})
