// SPDX-License-Identifier: Apache-2.0
// Extended JSON as mongosh writes and reads it. Only longs that no number can hold are never made numbers.
(function (tap) {
  'use strict';
  const { host, types } = tap;

  const deepest = 200;
  const lastIsoDate = Date.UTC(10000, 0) - 1;
  const mapped = (entries, change) => Object.fromEntries(entries.map(([key, value]) => [key, change(value)]));
  const isInt = (number) => Object.is(number, number | 0);
  const isLong = (number) => Number.isInteger(number) && !Object.is(number, -0) && Math.abs(number) < 2 ** 63;

  const ofDouble = (number, relaxed) => {
    if (relaxed && Number.isFinite(number)) {
      return number;
    }
    return { $numberDouble: Object.is(number, -0) ? '-0.0' : Number.isInteger(number) ? number.toFixed(1) : String(number) };
  };
  const ofLong = (whole, relaxed) => (relaxed && Number.isSafeInteger(Number(whole)) ? Number(whole) : { $numberLong: String(whole) });
  const ofInt = (number, relaxed) => (relaxed ? number : { $numberInt: String(number) });
  const ofNumber = (number, relaxed) => {
    if (relaxed || !isLong(number)) {
      return !relaxed && Number.isInteger(number) && number !== 0 ? { $numberDouble: String(number) } : ofDouble(number, relaxed);
    }
    return isInt(number) ? ofInt(number, false) : ofLong(BigInt(number), false);
  };
  const ofBytes = (binary) => ({ $binary: { base64: binary.base64(), subType: binary.sub_type.toString(16).padStart(2, '0') } });

  /** How objects are written, by their kind; `inner` writes their parts. */
  const writers = {
    objectId: (id) => ({ $oid: id.toHexString() }),
    long: (long, relaxed) => ofLong(BigInt.asIntN(64, long.toBigInt()), relaxed),
    int: (int, relaxed) => ofInt(int.value, relaxed),
    double: (double, relaxed) => ofDouble(double.value, relaxed),
    decimal: (decimal) => decimal.toJSON(),
    timestamp: ({ t, i }) => ({ $timestamp: { t, i } }),
    binary: ofBytes,
    bytes: (bytes) => ofBytes(new types.Binary(bytes)),
    minKey: () => ({ $minKey: 1 }),
    maxKey: () => ({ $maxKey: 1 }),
    code: ({ code, scope }, relaxed, inner) => (scope === null ? { $code: code } : { $code: code, $scope: inner(scope) }),
    symbol: ({ value }) => ({ $symbol: value }),
    bsonRegExp: ({ pattern, options }) => ({ $regularExpression: { pattern, options } }),
    regExp: ({ source, flags }) => ({ $regularExpression: { pattern: source, options: flags.replace(/[^imsu]/g, '') } }),
    date(date, relaxed) {
      const millis = date.getTime();
      const readable = relaxed && millis >= 0 && millis <= lastIsoDate;
      return { $date: readable ? date.toISOString().replace('.000Z', 'Z') : { $numberLong: String(BigInt(millis)) } };
    },
    map: (map, relaxed, inner) => mapped([...map], inner),
    opaque: (value, relaxed) => JSON.parse(host.stringify(value, relaxed)),
    cursor() {
      throw new TypeError('A cursor is no value: call its toArray()');
    },
  };

  const written = (value, relaxed, depth) => {
    if (typeof value === 'number') {
      return ofNumber(value, relaxed);
    }
    if (typeof value === 'bigint') {
      return ofLong(value, relaxed);
    }
    if (value === null || typeof value !== 'object') {
      return value ?? null;
    }
    if (depth > deepest) {
      throw new TypeError(`The value contains itself, or is nested more than ${deepest} levels deep`);
    }
    const inner = (part) => written(part, relaxed, depth + 1);
    if (Array.isArray(value)) {
      return value.map(inner);
    }
    const kind = tap.kindOf(value);
    return Object.hasOwn(writers, kind) ? writers[kind](value, relaxed, inner) : mapped(Object.entries(value), inner);
  };

  const readLong = (text, { relaxed, useBigInt64 }) => {
    const long = new types.Long(text);
    return useBigInt64 ? long.toBigInt() : relaxed && Number.isSafeInteger(long.toNumber()) ? long.toNumber() : long;
  };

  /** How objects are read, by the field that marks them. */
  const readers = {
    $oid: ({ $oid }) => types.ObjectId.createFromHexString($oid),
    $numberLong: ({ $numberLong }, options) => readLong($numberLong, options),
    $numberInt: ({ $numberInt }, { relaxed }) => (relaxed ? parseInt($numberInt, 10) : new types.Int32($numberInt)),
    $numberDouble: ({ $numberDouble }, { relaxed }) => (relaxed ? Number($numberDouble) : new types.Double($numberDouble)),
    $numberDecimal: ({ $numberDecimal }) => new types.Decimal128($numberDecimal),
    $timestamp: ({ $timestamp }) => new types.Timestamp($timestamp),
    $binary: ({ $binary, $type }) => new types.Binary($binary.base64 ?? $binary, parseInt($binary.subType ?? $type ?? '0', 16)),
    $uuid: ({ $uuid }) => types.UUID($uuid),
    $minKey: () => new types.MinKey(),
    $maxKey: () => new types.MaxKey(),
    $code: ({ $code, $scope }, options) => new types.Code($code, $scope && read($scope, options)),
    $symbol: ({ $symbol }) => new types.BSONSymbol($symbol),
    $regularExpression: ({ $regularExpression: { pattern, options } }) => new types.BSONRegExp(pattern, options),
    $regex: (value, options) => (typeof value.$regex === 'string' ? new types.BSONRegExp(value.$regex, value.$options) : fields(value, options)),
    $undefined: () => null,
    $dbPointer: (value) => host.parseJson(JSON.stringify(value)),
    $ref: (value, options) => (typeof value.$ref === 'string' && '$id' in value ? tap.asReference(fields(value, options)) : fields(value, options)),
    $date(value) {
      const date = new Date(typeof value.$date === 'object' ? Number(value.$date.$numberLong) : value.$date);
      // the host keeps a date outside JavaScript's range, and refuses what is no date
      return Number.isNaN(date.getTime()) ? host.parseJson(JSON.stringify(value)) : date;
    },
  };

  const fields = (object, options) => mapped(Object.entries(object), (value) => read(value, options));
  const read = (value, options) => {
    if (typeof value === 'number' && !options.relaxed) {
      return isInt(value) ? new types.Int32(value) : isLong(value) ? readLong(value, options) : new types.Double(value);
    }
    if (value === null || typeof value !== 'object') {
      return value;
    }
    if (Array.isArray(value)) {
      return value.map((one) => read(one, options));
    }
    const mark = Object.keys(value).find((key) => Object.hasOwn(readers, key) && value[key] !== null);
    return mark === undefined ? fields(value, options) : readers[mark](value, options);
  };

  /** Keeps all digits of a whole number that is too large for JavaScript. */
  const exactly = (key, value, { source } = {}) =>
    typeof value === 'number' && !Number.isSafeInteger(value) && isLong(value) && /^-?\d+$/.test(source) ? { $numberLong: source } : value;

  const isOptions = (one) => one !== null && typeof one === 'object' && !Array.isArray(one);
  const EJSON = {
    stringify(value, ...rest) {
      const [replacer, space] = rest.map((one) => (isOptions(one) ? undefined : one));
      return JSON.stringify(written(value, rest.find(isOptions)?.relaxed !== false, 0), replacer, space);
    },
    parse(text, options) {
      let plain;
      try {
        plain = JSON.parse(text, /\d{16}/.test(text) ? exactly : undefined);
      } catch (noJson) {
        // the host also reads the notation of the shell, such as {a: ObjectId('…')}
        return host.parseJson(String(text));
      }
      return read(plain, { relaxed: options?.relaxed !== false, useBigInt64: options?.useBigInt64 });
    },
    serialize: (value, options) => JSON.parse(EJSON.stringify(value, options)),
    deserialize: (value, options) => EJSON.parse(JSON.stringify(value), options),
  };
  return { EJSON };
})
