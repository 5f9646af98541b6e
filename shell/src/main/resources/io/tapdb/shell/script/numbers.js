// SPDX-License-Identifier: Apache-2.0
// The numbers of BSON, and timestamps, which mongosh treats as longs.
(function (tap) {
  'use strict';
  const { host, Scalar } = tap;

  const largest = 2n ** 63n - 1n;
  const smallest = -(2n ** 63n);
  const ofHalves = (low, high) => (BigInt(high >>> 0) << 32n) | BigInt(low >>> 0);
  /** The long with the lowest 64 bits of a number. */
  const wrapped = (whole, unsigned) => new Long(unsigned ? BigInt.asUintN(64, whole) : BigInt.asIntN(64, whole), unsigned === true);

  /** The BigInt of whatever stands for a whole number; fractions are cut off. */
  const wholeOf = (value) => {
    if (typeof value === 'number') {
      return BigInt(Math.trunc(value));
    }
    const hasHalves = typeof value?.low === 'number' && !(value instanceof Long);
    return hasHalves ? Long.fromBits(value.low, value.high, value.unsigned).toBigInt() : BigInt(String(value).replace(/\.\d*$/, ''));
  };

  class Long extends Scalar {
    /** Takes the two halves and whether they are unsigned, or the whole value and that. */
    constructor(value = 0, high = false, unsigned = false) {
      const inHalves = typeof high === 'number' && typeof value === 'number';
      const isUnsigned = inHalves ? Boolean(unsigned) : high === true;
      const whole = inHalves ? ofHalves(value, high) : wholeOf(value);
      const fitted = isUnsigned ? BigInt.asUintN(64, whole) : BigInt.asIntN(64, whole);
      if (fitted !== whole && !inHalves) {
        throw new RangeError(`${value} does not fit into 64 bits`);
      }
      super(fitted.toString(), isUnsigned);
    }
    static fromBits(low, high, unsigned) {
      return new Long(low | 0, high | 0, unsigned);
    }
    static fromInt(number, unsigned) {
      return wrapped(BigInt(unsigned ? number >>> 0 : number | 0), unsigned);
    }
    static fromNumber(number, unsigned) {
      const [least, most] = unsigned ? [0n, 2n ** 64n - 1n] : [smallest, largest];
      return new Long(Number.isNaN(number) ? 0n : number <= least ? least : number >= most ? most : number, unsigned === true);
    }
    static fromBigInt(whole, unsigned) {
      return wrapped(whole, unsigned);
    }
    static fromString(text, unsigned, radix = typeof unsigned === 'number' ? unsigned : 10) {
      if (radix === 10) {
        return new Long(text, unsigned === true);
      }
      const whole = [...text.replace(/^[+-]/, '')].reduce((sum, digit) => sum * BigInt(radix) + BigInt(parseInt(digit, radix)), 0n);
      return wrapped(text.startsWith('-') ? -whole : whole, unsigned === true);
    }
    static fromStringStrict(...all) {
      return Long.fromString(...all);
    }
    static fromValue(value, unsigned) {
      return typeof value === 'number' ? Long.fromNumber(value, unsigned) : wrapped(wholeOf(value), unsigned ?? value.unsigned);
    }
    static fromBytes(bytes, unsigned, littleEndian) {
      const highestFirst = littleEndian ? [...bytes].slice(0, 8).reverse() : [...bytes].slice(0, 8);
      return wrapped(highestFirst.reduce((sum, one) => (sum << 8n) | BigInt(one), 0n), unsigned);
    }
    static fromBytesLE(bytes, unsigned) {
      return Long.fromBytes(bytes, unsigned, true);
    }
    static fromBytesBE(bytes, unsigned) {
      return Long.fromBytes(bytes, unsigned, false);
    }
    static isLong(value) {
      return value instanceof Long;
    }
    get low() {
      return Number(BigInt.asIntN(32, this.toBigInt()));
    }
    get high() {
      return Number(BigInt.asIntN(32, this.toBigInt() >> 32n));
    }
    get unsigned() {
      return this._tag;
    }
    toBigInt() {
      return BigInt(this._text);
    }
    toNumber() {
      return Number(this._text);
    }
    toString(radix = 10) {
      return radix === 10 ? this._text : this.toBigInt().toString(radix);
    }
    valueOf() {
      return Number(this._text);
    }
    /** A long that no number can hold is its digits; padded, they compare like numbers. */
    [Symbol.toPrimitive](hint) {
      const number = Number(this._text);
      if (hint === 'number') {
        return number <= Number.MAX_SAFE_INTEGER ? number : this._text.padStart(20, '0');
      }
      return hint === 'default' && Number.isSafeInteger(number) ? number : this._text;
    }
    toJSON() {
      return Number.isSafeInteger(Number(this._text)) ? Number(this._text) : this._text;
    }
    toBytes(littleEndian) {
      const lowestFirst = Array.from({ length: 8 }, (_, i) => Number((this.toBigInt() >> BigInt(8 * i)) & 255n));
      return littleEndian ? lowestFirst : lowestFirst.reverse();
    }
    compare(other) {
      const difference = this.toBigInt() - wholeOf(other);
      return difference < 0n ? -1 : difference > 0n ? 1 : 0;
    }
  }

  const computed = (compute) => (long, other) => wrapped(compute(long.toBigInt(), wholeOf(other ?? 0)), long.unsigned);
  const equals = (long, other) => other !== undefined && other !== null && long.compare(other) === 0;
  /** Further methods of longs, with all their names. */
  const methods = {
    add: computed((a, b) => a + b),
    'subtract sub': computed((a, b) => a - b),
    'multiply mul': computed((a, b) => a * b),
    'divide div': computed((a, b) => a / b),
    'modulo mod rem': computed((a, b) => a % b),
    'negate neg': computed((a) => -a),
    not: computed((a) => ~a),
    and: computed((a, b) => a & b),
    or: computed((a, b) => a | b),
    xor: computed((a, b) => a ^ b),
    'shiftLeft shl': computed((a, b) => a << (b & 63n)),
    'shiftRight shr': computed((a, b) => BigInt.asIntN(64, a) >> (b & 63n)),
    'shiftRightUnsigned shru shr_u': computed((a, b) => BigInt.asUintN(64, a) >> (b & 63n)),
    comp: (long, other) => long.compare(other),
    'equals eq': equals,
    'notEquals neq ne': (long, other) => !equals(long, other),
    'greaterThan gt': (long, other) => long.compare(other) > 0,
    'greaterThanOrEqual gte ge': (long, other) => long.compare(other) >= 0,
    'lessThan lt': (long, other) => long.compare(other) < 0,
    'lessThanOrEqual lte le': (long, other) => long.compare(other) <= 0,
    'isZero eqz': (long) => long.compare(0) === 0,
    isNegative: (long) => long.compare(0) < 0,
    isPositive: (long) => long.compare(0) >= 0,
    isOdd: (long) => (long.low & 1) === 1,
    isEven: (long) => (long.low & 1) === 0,
    getLowBits: (long) => long.low,
    getHighBits: (long) => long.high,
    getLowBitsUnsigned: (long) => long.low >>> 0,
    getHighBitsUnsigned: (long) => long.high >>> 0,
    getNumBitsAbs: (long) => long.toString(2).replace('-', '').length,
    toInt: (long) => (long.unsigned ? long.low >>> 0 : long.low),
    toSigned: (long) => wrapped(long.toBigInt(), false),
    toUnsigned: (long) => wrapped(long.toBigInt(), true),
    toBytesLE: (long) => long.toBytes(true),
    toBytesBE: (long) => long.toBytes(false),
  };
  for (const [names, method] of Object.entries(methods)) {
    function value(other) {
      return method(this, other);
    }
    names.split(' ').forEach((name) => Object.defineProperty(Long.prototype, name, { value, writable: true, configurable: true }));
  }
  const constants = { ZERO: 0n, ONE: 1n, NEG_ONE: -1n, MAX_VALUE: largest, MIN_VALUE: smallest };
  const unsignedConstants = { UZERO: 0n, UONE: 1n, MAX_UNSIGNED_VALUE: -1n };
  tap.lazily(Long, Object.keys(constants), (name) => wrapped(constants[name], false));
  tap.lazily(Long, Object.keys(unsignedConstants), (name) => wrapped(unsignedConstants[name], true));

  const half = (value) => {
    const number = Number(value ?? 0);
    if (!(number >= 0 && number < 2 ** 32)) {
      throw new RangeError(`The parts of a timestamp are numbers from 0 to 4294967295, not ${value}`);
    }
    return number;
  };

  class Timestamp extends Long {
    constructor(t, i) {
      if (t instanceof Long && i === undefined) {
        super(t.low, t.high, true);
      } else {
        const parts = t !== null && typeof t === 'object' && 't' in t ? t : { t, i };
        super(half(parts.i), half(parts.t), true);
      }
    }
    static fromBits(i, t) {
      return new Timestamp(t, i);
    }
    static fromInt(number) {
      return new Timestamp(Long.fromInt(number, true));
    }
    static fromNumber(number) {
      return new Timestamp(Long.fromNumber(number, true));
    }
    static fromString(text, radix) {
      return new Timestamp(Long.fromString(text, true, radix));
    }
    static get MAX_VALUE() {
      return Long.MAX_UNSIGNED_VALUE;
    }
    get t() {
      return this.high >>> 0;
    }
    get i() {
      return this.low >>> 0;
    }
    getTime() {
      return this.t;
    }
    getInc() {
      return this.i;
    }
    toJSON() {
      return { $timestamp: this._text };
    }
  }

  /** A number that JavaScript can hold, with the type in which it is stored. */
  class TypedNumber extends Scalar {
    get value() {
      return Number(this._text);
    }
    valueOf() {
      return this.value;
    }
    toString(radix) {
      return this.value.toString(radix);
    }
    toJSON() {
      return this.value;
    }
  }

  const noNumber = (value) => new TypeError(`'${value}' is no number`);

  class Int32 extends TypedNumber {
    constructor(value = 0) {
      if (Number.isNaN(Number(value))) {
        throw noNumber(value);
      }
      super(String(Number(value) | 0));
    }
    static fromString(text) {
      if (!/^[+-]?\d+$/.test(text) || (text | 0) !== Number(text)) {
        throw new TypeError(`'${text}' is no whole number of 32 bits`);
      }
      return new Int32(text);
    }
  }

  class Double extends TypedNumber {
    constructor(value = 0) {
      const number = Number(value);
      super(Object.is(number, -0) ? '-0' : String(number));
    }
    static fromString(text) {
      if (text !== 'NaN' && (text.trim() === '' || Number.isNaN(Number(text)))) {
        throw noNumber(text);
      }
      return new Double(text);
    }
  }

  class Decimal128 extends Scalar {
    constructor(value = '0') {
      super(value instanceof Uint8Array ? host.decimalOfBytes(value) : host.decimal(String(value)));
    }
    static fromString(text) {
      return new Decimal128(text);
    }
    static fromStringWithRounding(text) {
      return new Decimal128(host.roundedDecimal(String(text)));
    }
    get bytes() {
      return tap.part('node/buffer').Buffer.from(host.bytesOfDecimal(this._text));
    }
    toJSON() {
      return { $numberDecimal: this._text };
    }
  }

  tap.describe(Long, 'long');
  tap.describe(Timestamp, 'timestamp');
  tap.describe(Int32, 'int');
  tap.describe(Double, 'double');
  tap.describe(Decimal128, 'decimal');
  const NumberInt = tap.standingFor(Int32, function NumberInt(value) {
    const leading = typeof value === 'string' ? parseInt(value, 10) : NaN;
    return new Int32(Number.isNaN(leading) ? value : leading);
  });
  return { Long, Timestamp, Int32, Double, Decimal128, NumberLong: Long, NumberInt, NumberDecimal: Decimal128 };
})
