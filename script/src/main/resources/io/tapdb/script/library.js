// SPDX-License-Identifier: Apache-2.0
// The global functions that MongoDB gives its scripts.
import { encode } from "./crossing.js";
import { ask, failure, scope, stringify } from "./host.js";
import { NumberDecimal, NumberInt, NumberLong } from "./numbers.js";
import { BinData, MaxKey, MinKey, ObjectId, Timestamp, encoded } from "./types.js";

/** A longer result of tojson has a line for each field. */
const LINE_CHARS = 80;

/**
 * Adds properties that a loop over the object does not list.
 * @param {object} target
 * @param {Record<string, unknown>} members
 */
function extend(target, members) {
  for (const [name, value] of Object.entries(members)) {
    Object.defineProperty(target, name, { value, writable: true, configurable: true });
  }
}

/**
 * A class that can also be called without new.
 * @param {new (...values: any[]) => object} type
 */
function callable(type) {
  /** @param {unknown[]} values */
  function make(...values) {
    return new type(...values);
  }
  make.prototype = type.prototype;
  return make;
}

/**
 * @param {number} type
 * @param {string} hex
 */
function HexData(type, hex) {
  return new BinData(type, ask("base64", String(hex)));
}

/**
 * @param {number} type
 * @param {string} text
 */
function sixteenBytes(type, text) {
  const hex = String(text).replaceAll("-", "");
  if (hex.length !== 32) {
    throw failure(2, "a UUID or MD5 must have 32 hexadecimal digits");
  }
  return HexData(type, hex);
}

function UUID(text = "xxxxxxxxxxxx4xxxaxxxxxxxxxxxxxxx".replace(/x/g, () => (ask("random") * 16).toString(16)[0])) {
  return sixteenBytes(4, text);
}

/** @param {string} [text] */
function ISODate(text) {
  if (text === undefined) {
    return new Date();
  }
  const parts =
    /^(\d{4})-?(\d\d)-?(\d\d)(?:[T ](\d\d)(?::?(\d\d)(?::?(\d\d(?:\.\d+)?))?)?(?:Z|([+-])(\d\d):?(\d\d)?)?)?$/.exec(
      text,
    );
  const [, year, month, day, hour = "00", minute = "00", second = "00", sign = "+", hours = "00", minutes = "00"] =
    parts ?? [];
  const date = new Date(`${year}-${month}-${day}T${hour}:${minute}:${second}${sign}${hours}:${minutes}`);
  if (!parts || Number.isNaN(date.getTime())) {
    throw new Error(`invalid ISO date: ${text}`);
  }
  return date;
}

/**
 * @param {any} value
 * @param {string} [indent] of the lines; without it, there is one
 * @returns {string}
 */
function toText(value, indent) {
  if (typeof value === "string") {
    return stringify(value);
  }
  if (typeof value?.tojson === "function") {
    return value.tojson();
  }
  if (value instanceof Date) {
    return `ISODate("${value.toJSON()}")`;
  }
  if (value === null || typeof value !== "object" || value[encoded] || value instanceof RegExp) {
    return String(value);
  }
  const inner = indent === undefined ? undefined : `${indent}\t`;
  const [open, close] = Array.isArray(value) ? "[]" : "{}";
  const items = Array.isArray(value)
    ? Array.from(value, (element) => toText(element, inner))
    : Object.keys(value).map((name) => `${stringify(name)} : ${toText(value[name], inner)}`);
  if (items.length === 0) {
    return `${open} ${close}`;
  }
  return indent === undefined
    ? `${open} ${items.join(", ")} ${close}`
    : `${open}\n${inner}${items.join(`,\n${inner}`)}\n${indent}${close}`;
}

/** @param {unknown} value */
function tojson(value) {
  const line = toText(value);
  return line.length < LINE_CHARS ? line : toText(value, "");
}

/** @param {unknown[]} values */
function print(...values) {
  ask("print", values.map(String).join(" "));
}

/**
 * @param {unknown} condition
 * @param {unknown} [message]
 */
function assert(condition, message) {
  if (!condition) {
    throw new Error(message === undefined ? "assert failed" : `assert failed : ${message}`);
  }
}

/** @type {(a: unknown, b: unknown) => number} */
const bsonWoCompare = (a, b) => ask("compare", encode([a, b]));

/** @type {Record<string, (a: any, b: any) => boolean>} */
const comparisons = {
  eq: (a, b) => bsonWoCompare(a, b) === 0,
  neq: (a, b) => bsonWoCompare(a, b) !== 0,
  lt: (a, b) => a < b,
  lte: (a, b) => a <= b,
  gt: (a, b) => a > b,
  gte: (a, b) => a >= b,
};
for (const [name, holds] of Object.entries(comparisons)) {
  extend(assert, {
    [name]: (/** @type {unknown} */ a, /** @type {unknown} */ b, message = "") =>
      holds(a, b) || assert(false, `${tojson(a)} ${name} ${tojson(b)} ${message}`),
  });
}

/** @param {any[]} values */
function sum(values) {
  let total = values.length === 0 ? null : values[0];
  for (let i = 1; i < values.length; i++) {
    total += values[i];
  }
  return total;
}

/** @param {any[]} values */
function avg(values) {
  return values.length === 0 ? null : sum(values) / values.length;
}

/** @param {any[]} values */
function stdDev(values) {
  const mean = Number(avg(values));
  return Math.sqrt(sum(values.map((value) => (value - mean) ** 2)) / values.length);
}

/** @type {(values: unknown[], wanted: unknown) => boolean} */
// eslint-disable-next-line eqeqeq -- MongoDB's compares loosely
const contains = (values, wanted) => values.some((value) => value == wanted);

/**
 * @param {any} target
 * @param {any} source
 * @param {boolean} [deep]
 */
function copyInto(target, source, deep) {
  for (const name of Object.keys(source)) {
    const value = source[name];
    const isPlain = Array.isArray(value) || (value !== null && value?.constructor === Object);
    target[name] = deep && isPlain ? copyInto(Array.isArray(value) ? [] : {}, value, true) : value;
  }
  return target;
}

for (const type of [ObjectId, NumberLong, NumberInt, NumberDecimal, BinData, Timestamp]) {
  extend(scope, { [type.name]: callable(type) });
}
extend(scope, {
  MinKey,
  MaxKey,
  HexData,
  UUID,
  ISODate,
  tojson,
  print,
  assert,
  bsonWoCompare,
  MD5: (/** @type {string} */ hex) => sixteenBytes(5, hex),
  DBRef: function (/** @type {string} */ $ref, /** @type {unknown} */ $id, /** @type {string=} */ $db) {
    return $db === undefined ? { $ref, $id } : { $ref, $id, $db };
  },
  DBPointer: function (/** @type {string} */ ns, /** @type {unknown} */ id) {
    return { ns, id };
  },
  tojsononeline: (/** @type {unknown} */ value) => toText(value),
  printjson: (/** @type {unknown} */ value) => print(tojson(value)),
  printjsononeline: (/** @type {unknown} */ value) => print(toText(value)),
  hex_md5: (/** @type {unknown} */ text) => ask("md5", String(text)),
  sleep: (/** @type {unknown} */ millis) => void ask("sleep", encode(Number(millis))),
  isString: (/** @type {unknown} */ value) => typeof value === "string",
  isNumber: (/** @type {unknown} */ value) => typeof value === "number",
  isObject: (/** @type {unknown} */ value) => typeof value === "object",
  bsonBinaryEqual: (/** @type {unknown} */ a, /** @type {unknown} */ b) => toText(a) === toText(b),
});
extend(Array, {
  sum,
  avg,
  stdDev,
  contains,
  unique: (/** @type {unknown[]} */ values) => values.filter((value, i) => !contains(values.slice(0, i), value)),
});
extend(Object, {
  extend: copyInto,
  merge: (/** @type {object} */ a, /** @type {object} */ b, deep = false) => copyInto(copyInto({}, a, deep), b, deep),
  keySet: Object.keys,
  bsonsize: (/** @type {unknown} */ value) => ask("size", encode(value)),
});
extend(String.prototype, { ltrim: String.prototype.trimStart, rtrim: String.prototype.trimEnd });
extend(RegExp.prototype, {
  /** @this {RegExp} */
  toJSON() {
    return { $regex: this.source, $options: this.flags };
  },
});
// the engine's generator is part of the image, and would give every request the same numbers
extend(Math, { random: () => ask("random") });
