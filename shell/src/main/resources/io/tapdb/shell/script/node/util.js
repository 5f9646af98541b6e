// SPDX-License-Identifier: Apache-2.0
// The most used functions of the module `util` of Node.js.
(function (tap) {
  'use strict';

  const isObject = (value) => value !== null && typeof value === 'object';
  const inspect = (value) => tap.host.pretty(value, false);
  const plainly = (value) => (typeof value === 'string' ? value : inspect(value));

  const placeholders = {
    s: plainly,
    d: (value) => inspect(typeof value === 'bigint' ? value : Number(value)),
    i: (value) => inspect(typeof value === 'bigint' ? value : parseInt(value, 10)),
    f: (value) => inspect(parseFloat(value)),
    j: (value) => JSON.stringify(value),
    o: inspect,
    O: inspect,
  };
  const format = (...all) => {
    if (typeof all[0] !== 'string' || all.length === 1) {
      return all.map(plainly).join(' ');
    }
    const [pattern, ...values] = all;
    const filled = pattern.replace(/%([sdifjoO%])/g, (whole, letter) =>
      letter === '%' ? '%' : values.length === 0 ? whole : placeholders[letter](values.shift()));
    return [filled, ...values.map(plainly)].join(' ');
  };

  /** What an object holds beside its properties. */
  const contentOf = (value) => {
    if (value instanceof tap.Scalar) {
      return [value._bsontype, value._text, value._tag];
    }
    return value instanceof Date ? [value.getTime()] : value instanceof RegExp || value instanceof Error ? [String(value)] : Array.isArray(value) ? [value.length] : [];
  };

  /** Whether two values have the same parts; unless it is strict, types do not count. */
  tap.areDeepEqual = (one, other, strict) => {
    const same = (a, b) => tap.areDeepEqual(a, b, strict);
    if (!isObject(one) || !isObject(other)) {
      return Object.is(one, other) || (!strict && !isObject(one) && !isObject(other) && one == other);
    }
    if (strict ? Object.getPrototypeOf(one) !== Object.getPrototypeOf(other) : tap.kindOf(one) !== tap.kindOf(other)) {
      return false;
    }
    if (one instanceof Map || one instanceof Set) {
      return one.size === other.size && [...one].every((a) => [...other].some((b) => same(a, b)));
    }
    const [keys, content, otherContent] = [Object.keys(one), contentOf(one), contentOf(other)];
    return content.length === otherContent.length && content.every((part, i) => same(part, otherContent[i]))
      && keys.length === Object.keys(other).length && keys.every((key) => Object.hasOwn(other, key) && same(one[key], other[key]));
  };

  const cloned = (value, copies) => {
    if (typeof value === 'function') {
      throw new TypeError('structuredClone cannot copy a function');
    }
    if (!isObject(value) || value instanceof tap.Scalar || copies.has(value)) {
      return copies.get(value) ?? value;
    }
    if (value instanceof Date || value instanceof RegExp || ArrayBuffer.isView(value)) {
      return new value.constructor(value);
    }
    const copy = value instanceof Map ? new Map() : value instanceof Set ? new Set() : Array.isArray(value) ? new Array(value.length) : {};
    copies.set(value, copy);
    if (value instanceof Map) {
      value.forEach((part, key) => copy.set(cloned(key, copies), cloned(part, copies)));
    } else if (value instanceof Set) {
      value.forEach((part) => copy.add(cloned(part, copies)));
    }
    for (const [key, part] of Object.entries(value)) {
      Object.defineProperty(copy, key, { value: cloned(part, copies), enumerable: true, writable: true, configurable: true });
    }
    return copy;
  };

  const util = {
    format,
    inspect,
    isDeepStrictEqual: (one, other) => tap.areDeepEqual(one, other, true),
    structuredClone: (value) => cloned(value, new Map()),
    promisify: (action) =>
      action[Symbol.for('nodejs.util.promisify.custom')] ?? function (...all) {
        return new Promise((done, fail) => action.call(this, ...all, (error, result) => (error ? fail(error) : done(result))));
      },
  };
  tap.lazily(util, ['TextEncoder', 'TextDecoder'], (name) => tap.part('node/buffer')[name]);
  return util;
})
