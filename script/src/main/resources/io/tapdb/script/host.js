// SPDX-License-Identifier: Apache-2.0
// The only way out of the engine. Channel.java is its other side.

/** @type {any} */
export const scope = globalThis;
/** @type {(kind: string, unused: string, text: string) => string} */
const invoke = scope.java_invoke;
export const { parse, stringify } = JSON;

for (const name of ["java_invoke", "plugin", "Javy", "console"]) {
  delete scope[name];
}

/**
 * Sends a text, and returns what the node sends next. The kinds are "result", "failure", "ask", and "more" for the next
 * part of a long text.
 * @param {string} kind
 * @param {string} text
 * @returns {any[]}
 */
export function exchange(kind, text) {
  const answer = invoke(kind, "", text);
  return parse(answer === "+" ? longAnswer() : answer);
}

function longAnswer() {
  const parts = [];
  for (let part = invoke("more", "", ""); part !== ""; part = invoke("more", "", "")) {
    parts.push(part);
  }
  return parts.join("");
}

/**
 * Calls one of HostFunctions.java.
 * @param {string} name
 * @param {unknown} encoded its argument, as encode writes it
 * @returns {any} null if the argument does not fit
 */
export function ask(name, encoded = null) {
  return exchange("ask", stringify([4, name, encoded]))[2][0];
}

/** @type {WeakMap<object, number>} */
export const errorCodes = new WeakMap();

/**
 * An error that fails the request with this code, unless the script catches it.
 * @param {number} code
 * @param {string} message
 */
export function failure(code, message) {
  const error = new Error(message);
  errorCodes.set(error, code);
  return error;
}
