// SPDX-License-Identifier: Apache-2.0
// The module `assert` of Node.js.
(function (tap) {
  'use strict';
  const { inspect } = tap.part('node/util');

  class AssertionError extends Error {
    name = 'AssertionError';
    code = 'ERR_ASSERTION';
  }

  const fail = (message = 'Failed') => {
    throw message instanceof Error ? message : new AssertionError(message);
  };
  const ok = (value, message) => void (value || fail(message ?? `${inspect(value)} is not true`));

  const comparisons = {
    equal: (one, other) => one == other || Object.is(one, other),
    strictEqual: Object.is,
    deepEqual: (one, other) => tap.areDeepEqual(one, other, false),
    deepStrictEqual: (one, other) => tap.areDeepEqual(one, other, true),
  };

  const fits = (error, expected) => {
    if (expected instanceof RegExp) {
      return expected.test(String(error));
    }
    if (typeof expected === 'function') {
      const isClass = expected === Error || expected.prototype instanceof Error;
      return isClass ? error instanceof expected : expected(error) === true;
    }
    return typeof expected !== 'object' || Object.entries(expected).every(([key, value]) =>
      (value instanceof RegExp ? value.test(error[key]) : comparisons.deepStrictEqual(error[key], value)));
  };

  const functions = {
    AssertionError,
    ok,
    fail,
    match: (text, pattern, message) => ok(pattern.test(text), message ?? `${inspect(text)} does not match ${pattern}`),
    doesNotMatch: (text, pattern, message) => ok(!pattern.test(text), message ?? `${inspect(text)} matches ${pattern}`),
    throws(action, expected, message) {
      try {
        action();
      } catch (error) {
        return ok(fits(error, expected), message ?? `Another error was expected than ${error}`);
      }
      return fail(message ?? (typeof expected === 'string' ? expected : 'An error was expected'));
    },
    doesNotThrow: (action) => void action(),
  };
  for (const [name, holds] of Object.entries(comparisons)) {
    const check = (wanted, verb) => (actual, expected, message) =>
      void (holds(actual, expected) === wanted || fail(message ?? `${inspect(actual)} ${verb} ${inspect(expected)}`));
    functions[name] = check(true, 'differs from');
    functions[`not${name[0].toUpperCase()}${name.slice(1)}`] = check(false, 'equals');
  }

  const { strictEqual, notStrictEqual, deepStrictEqual, notDeepStrictEqual } = functions;
  const strict = Object.assign((...all) => ok(...all), functions, {
    equal: strictEqual, notEqual: notStrictEqual, deepEqual: deepStrictEqual, notDeepEqual: notDeepStrictEqual,
  });
  return Object.assign((...all) => ok(...all), functions, { strict });
})
