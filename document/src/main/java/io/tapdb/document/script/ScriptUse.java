// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.script;

/** What becomes of the scripts in a text that is being parsed. */
public enum ScriptUse {
  /** The request runs them, so the node must have JavaScript turned on. */
  RUN,

  /** They are only stored, as in a view, for the requests that read it. */
  STORED,

  /** The node would have to run them by itself, as in a validator. */
  REFUSED
}
