// SPDX-License-Identifier: Apache-2.0
// Converts values between the node and JavaScript. RequestWriter.java and ReplyReader.java describe the two forms.
import { failure } from "./host.js";
import { stored } from "./source.js";
import { NumberDecimal, NumberLong } from "./numbers.js";
import { BSONRegExp, BinData, CHECKED, MaxKey, MinKey, ObjectId, Timestamp, encoded } from "./types.js";

const MAX_DEPTH = 150;
const { keys } = Object;
const { isArray } = Array;

/** @type {Record<number, (first: any, second: any) => unknown>} */
const byType = {
  1: (text) => Number(text),
  5: (type, base64) => new BinData(type, base64, CHECKED),
  6: () => undefined,
  7: (hex) => new ObjectId(hex, CHECKED),
  9: (millis) => new Date(millis),
  11: regex,
  12: (ns, hex) => ({ ns, id: new ObjectId(hex) }),
  13: stored,
  15: stored,
  17: (t, i) => new Timestamp(t, i),
  18: (digits) => new NumberLong(digits, CHECKED),
  19: (text) => new NumberDecimal(text, CHECKED),
  127: () => MaxKey,
  [-1]: () => MinKey,
};

/**
 * @param {string} pattern
 * @param {string} options
 */
function regex(pattern, options) {
  try {
    return new RegExp(pattern, options);
  } catch {
    return new BSONRegExp(pattern, options);
  }
}

/** @type {any[]} what is at each place of the present request */
let placed = [];
/** @type {Map<unknown, number> | undefined} the reverse, once a result needs it */
let placeOf;

/**
 * Turns the values of a request into those of JavaScript, where they stand.
 * @param {any[]} values
 * @param {any[]} places
 */
export function decode(values, places) {
  placed = [values];
  placeOf = undefined;
  for (let i = 0; i < places.length; i += 3) {
    const container = placed[places[i]];
    const name = places[i + 1];
    const kind = places[i + 2];
    let value = container[name];
    if (kind !== 0) {
      value = container[name] = kind === 1 ? byType[value[0]](value[1], value[2]) : ordered(value, kind);
    }
    placed.push(value);
  }
}

/**
 * An object that lists these names first, and in this order.
 * @param {object} object
 * @param {string[]} names
 */
function ordered(object, names) {
  return new Proxy(object, {
    ownKeys: (target) => [...new Set([...names.filter((name) => name in target), ...Reflect.ownKeys(target)])],
  });
}

/**
 * The form of a value for the node. It shares nothing with the value, which may change afterwards.
 * @param {any} value
 * @returns {unknown}
 */
export function encode(value, depth = 0) {
  switch (typeof value) {
    case "string":
    case "boolean":
      return value;
    case "number":
      // JSON has no infinity, no NaN and no negative zero
      return value - value === 0 && 1 / value !== -Infinity ? value : [1, value === 0 ? "-0" : String(value)];
    case "object":
      return value === null ? null : encodeObject(value, depth + 1);
    case "undefined":
      return [6];
    case "function":
      return value[encoded]?.() ?? [13, String(value)];
    default:
      throw failure(2, `unable to get type: BSON has no ${typeof value}`);
  }
}

/**
 * @param {any} value
 * @param {number} depth
 */
function encodeObject(value, depth) {
  if (depth > MAX_DEPTH) {
    throw failure(
      17279,
      `Exceeded depth limit of ${MAX_DEPTH} when converting js object to BSON. Do you have a cycle?`,
    );
  }
  if (isArray(value)) {
    /** @type {unknown[]} */
    const elements = [4];
    for (let i = 0; i < value.length; i++) {
      // as in MongoDB, a whole result loses its holes
      if (depth > 1 || i in value) {
        elements[elements.length] = encode(value[i], depth);
      }
    }
    return elements;
  }
  if (value[encoded]) {
    return value[encoded]();
  }
  if (value instanceof Date) {
    return Number.isNaN(value.getTime()) ? [9] : [9, value.getTime()];
  }
  if (value instanceof RegExp) {
    return [11, value.source, value.flags.replace(/[^imsu]/g, "")];
  }
  placeOf ??= new Map(placed.map((each, place) => [each, place]));
  /** @type {unknown[]} */
  const fields = [3, placeOf.get(value) ?? 0];
  const names = keys(value);
  for (let i = 0; i < names.length; i++) {
    fields.push(names[i], encode(value[names[i]], depth));
  }
  return fields;
}
