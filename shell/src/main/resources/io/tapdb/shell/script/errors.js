// SPDX-License-Identifier: Apache-2.0
// Errors of the server and the driver, for scripts to catch.
(function (tap, global) {
  'use strict';

  /** An error with labels, which say what a program can do about it. */
  class LabelledError extends Error {
    hasErrorLabel(label) {
      return (this.errorLabels ?? []).includes(label);
    }
  }

  /** A command failed on the server; `reply` is the whole reply. */
  class TapServerError extends LabelledError {
    constructor(message, facts = {}) {
      super(message);
      this.name = 'TapServerError';
      Object.assign(this, facts);
    }
  }

  /** Some writes failed: `writeErrors` lists them, `result` tells what the others did. */
  class TapBulkWriteError extends TapServerError {
    constructor(message, facts) {
      super(message, facts);
      this.name = 'TapBulkWriteError';
    }
  }

  /** A failure of the connection or of the client itself. */
  class TapClientError extends LabelledError {
    constructor(message, name, facts = {}) {
      super(message);
      this.name = name;
      Object.assign(this, facts);
    }
  }

  const errorFrom = ({ kind, message, cause, ...facts }) => {
    const all = cause === undefined ? facts : { ...facts, cause: errorFrom(cause) };
    switch (kind) {
      case 'server':
        return new TapServerError(message, all);
      case 'bulkWrite':
        return new TapBulkWriteError(message, all);
      default:
        return new TapClientError(message, kind, all);
    }
  };
  /** Throws the error that the host describes. */
  tap.raise = (info) => {
    throw errorFrom(info);
  };
  /** The error for a reply with `ok: 0`. */
  tap.errorOf = (reply) =>
    new TapServerError(reply.errmsg, {
      code: reply.code,
      codeName: reply.codeName,
      ...(reply.errInfo === undefined ? {} : { errInfo: reply.errInfo }),
      reply,
    });
  Object.assign(global, { TapServerError, TapBulkWriteError, TapClientError });
})
