// SPDX-License-Identifier: Apache-2.0
// The BSON types without a JavaScript equivalent, under the names that mongosh uses. Numbers and binary data have files
// of their own.
(function (tap, global) {
  'use strict';
  const { host } = tap;

  /** Makes a class callable without `new`. */
  tap.callable = (type) => new Proxy(type, { apply: (target, self, args) => new target(...args) });

  /** Gives a class its name in mongosh, and its kind for the host (JsReader). */
  tap.describe = (type, kind) => Object.defineProperties(type.prototype, { _bsontype: { value: type.name }, _kind: { value: kind } });

  /** Makes a function that creates values of a class stand for the class too, as with `instanceof`. */
  tap.standingFor = (type, create) => Object.setPrototypeOf(Object.assign(create, { prototype: type.prototype }), type);

  /** A value that is completely described by its text and, for some types, a tag. */
  class Scalar {
    constructor(text, tag) {
      Object.defineProperties(this, { _text: { value: text, writable: true }, _tag: { value: tag } });
    }
    toString() {
      return this._text;
    }
    equals(other) {
      return (
        other !== null &&
        typeof other === 'object' &&
        Object.getPrototypeOf(other) === Object.getPrototypeOf(this) &&
        other._text === this._text &&
        other._tag === this._tag
      );
    }
  }

  const isHex = (id) => typeof id === 'string' && /^[0-9a-fA-F]{24}$/.test(id);
  const hexOfTime = (seconds) => (Math.floor(seconds) >>> 0).toString(16).padStart(8, '0');
  const bytes = (...all) => tap.part('node/buffer').Buffer.from(...all);

  class ObjectId extends Scalar {
    constructor(id) {
      super(ObjectId._hex(id));
    }
    static _hex(id) {
      if (id === undefined || id === null) {
        return host.newObjectId();
      }
      if (typeof id === 'number') {
        return hexOfTime(id) + host.newObjectId().slice(8);
      }
      const hex = id instanceof Uint8Array ? bytes(id).toString('hex') : String(id);
      if (!isHex(hex)) {
        throw new TypeError(`'${hex}' is no ObjectId: it has 24 hexadecimal digits`);
      }
      return hex.toLowerCase();
    }
    static createFromHexString(hex) {
      return new ObjectId(String(hex));
    }
    static createFromBase64(base64) {
      return new ObjectId(bytes(base64, 'base64'));
    }
    static createFromTime(seconds) {
      return new ObjectId(hexOfTime(seconds) + '0'.repeat(16));
    }
    static generate(seconds) {
      return new ObjectId(seconds).id;
    }
    static isValid(id) {
      return isHex(id) || id instanceof ObjectId || (id instanceof Uint8Array && id.length === 12);
    }
    get str() {
      return this._text;
    }
    get id() {
      return bytes(this._text, 'hex');
    }
    equals(other) {
      const hex = typeof other?.toHexString === 'function' ? other.toHexString() : other;
      return typeof hex === 'string' && hex.toLowerCase() === this._text;
    }
    toString(encoding) {
      return encoding === 'base64' ? this.id.toString(encoding) : this._text;
    }
    toHexString() {
      return this._text;
    }
    toJSON() {
      return this._text;
    }
    getTimestamp() {
      return new Date(parseInt(this._text.slice(0, 8), 16) * 1000);
    }
  }

  class MinKey extends Scalar {
    constructor() {
      super('MinKey');
    }
  }
  class MaxKey extends Scalar {
    constructor() {
      super('MaxKey');
    }
  }
  class Code extends Scalar {
    constructor(code = '', scope = null) {
      super(String(code), scope);
    }
    get code() {
      return this._text;
    }
    get scope() {
      return this._tag;
    }
    toJSON() {
      return { code: this.code, scope: this.scope ?? undefined };
    }
  }
  class BSONRegExp extends Scalar {
    constructor(pattern, options = '') {
      if (!/^[ilmsux]*$/.test(options)) {
        throw new TypeError(`'${options}' are no options of a regular expression`);
      }
      super(String(pattern), [...options].sort().join(''));
    }
    get pattern() {
      return this._text;
    }
    get options() {
      return this._tag;
    }
    toJSON() {
      return { pattern: this.pattern, options: this.options };
    }
  }
  class BSONSymbol extends Scalar {
    constructor(text) {
      super(String(text));
    }
    get value() {
      return this._text;
    }
    toJSON() {
      return this._text;
    }
  }
  /** A value that is only passed through, such as a date outside JavaScript's range. */
  class Opaque extends Scalar {
    constructor(value, text) {
      super(text, value);
    }
  }

  /** A document that refers to another. Its own properties are the stored fields; mongosh's names lead to them. */
  class DBRef {
    constructor(collection, id, database, fields) {
      Object.assign(this, { $ref: collection, $id: id }, database === undefined || database === null ? {} : { $db: database }, fields);
    }
    get fields() {
      const { $ref, $id, $db, ...others } = this;
      return others;
    }
  }
  for (const [name, field] of Object.entries({ collection: '$ref', namespace: '$ref', oid: '$id', db: '$db' })) {
    Object.defineProperty(DBRef.prototype, name, {
      get() {
        return this[field];
      },
      set(value) {
        this[field] = value;
      },
    });
  }
  tap.asReference = (document) => Object.setPrototypeOf(document, DBRef.prototype);

  const isoDate = /^(\d{4})-?(\d\d)-?(\d\d)(?:[T ](\d\d)(?::?(\d\d)(?::?(\d\d(?:\.\d+)?))?)?(?:Z|([+-]\d\d):?(\d\d)?)?)?$/i;
  function ISODate(given = new Date()) {
    let moment = given;
    if (typeof given !== 'number' && !(given instanceof Date)) {
      const text = String(given).trim();
      const [whole, year, month, day, hours = '00', minutes = '00', seconds = '00', zone = '+00', zoneMinutes = '00'] = isoDate.exec(text) ?? [];
      moment = whole === undefined ? text : `${year}-${month}-${day}T${hours}:${minutes}:${seconds}${zone}:${zoneMinutes}`;
    }
    const date = new Date(moment);
    if (Number.isNaN(date.getTime())) {
      throw new TypeError(`'${given}' is no date`);
    }
    return date;
  }

  const builtIn = [[Date, 'date'], [RegExp, 'regExp'], [Uint8Array, 'bytes'], [Map, 'map'], [Set, 'set'], [Error, 'error'], [Promise, 'promise']];
  const ofDocument = (value) => (typeof value.toBSON === 'function' ? 'custom' : 'object');
  /** The kind of an object, as the host (JsReader) names it. */
  tap.kindOf = (value) => {
    const prototype = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === Array.prototype) {
      return ofDocument(value);
    }
    return value._kind ?? builtIn.find(([type]) => value instanceof type)?.[1] ?? ofDocument(value);
  };
  // Databases and collections are proxies, whose inherited methods Java may not invoke itself.
  tap.textOf = (shown) => shown._shown();
  tap.fieldsOf = (shown) => Object.getPrototypeOf(shown)._fields;

  // Whole doubles would be written back as integers, so documents remember which fields were doubles.
  const wholeDoubles = new WeakMap();
  tap.rememberDoubles = (object, keys) =>
    wholeDoubles.set(object, new Map(keys.map((key) => [key, object[key]])));
  tap.rememberedDoubles = (object) => {
    const known = wholeDoubles.get(object);
    return known ? [...known].filter(([key, value]) => object[key] === value).map(([key]) => key) : [];
  };

  const kinds = [
    [ObjectId, 'objectId'], [MinKey, 'minKey'], [MaxKey, 'maxKey'], [Code, 'code'], [BSONRegExp, 'bsonRegExp'],
    [BSONSymbol, 'symbol'], [DBRef, 'object'],
  ];
  for (const [type, kind] of kinds) {
    tap.describe(type, kind);
    tap.types[type.name] = type;
    global[type.name] = tap.callable(type);
  }
  tap.describe(Opaque, 'opaque');
  Object.assign(tap.types, { Opaque, Date, RegExp, Uint8Array });
  tap.Scalar = Scalar;
  global.ISODate = ISODate;
  global.bsonsize = (document) => host.bsonSize(document);
})
