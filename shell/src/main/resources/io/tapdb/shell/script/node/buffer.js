// SPDX-License-Identifier: Apache-2.0
// The module `buffer` of Node.js, and the global functions that convert between text and bytes.
(function (tap) {
  'use strict';
  const { host } = tap;

  const aliases = { 'utf-8': 'utf8', binary: 'latin1', 'utf-16le': 'utf16le', ucs2: 'utf16le', 'ucs-2': 'utf16le' };
  const encodings = ['utf8', 'hex', 'base64', 'base64url', 'latin1', 'ascii', 'utf16le'];
  const known = (name) => encodings.find((one) => one === (aliases[name.toLowerCase()] ?? name.toLowerCase()));
  const encodingOf = (name) => {
    const encoding = known(String(name ?? 'utf8'));
    if (encoding === undefined) {
      throw new TypeError(`There is no encoding '${name}', but ${encodings.join(', ')}`);
    }
    return encoding;
  };
  const patternOf = (value, encoding) => (typeof value === 'number' ? Buffer.from([value]) : Buffer.from(value, encoding));

  class Buffer extends Uint8Array {
    constructor(value, ...rest) {
      super(...(typeof value === 'string' ? [host.encode(value, encodingOf(rest[0])).buffer] : [value, ...rest]));
    }
    static from(value, ...rest) {
      if (typeof value === 'string' || value instanceof ArrayBuffer || typeof value?.length === 'number') {
        return new Buffer(value, ...rest);
      }
      if (value?.type !== 'Buffer') {
        throw new TypeError('A buffer is made from a string, an array or bytes');
      }
      return new Buffer(value.data);
    }
    static alloc(size, fill, encoding) {
      const buffer = new Buffer(Number(size));
      return fill === undefined ? buffer : buffer.fill(fill, 0, size, encoding);
    }
    static allocUnsafe(size) {
      return Buffer.alloc(size);
    }
    static concat(parts, length = parts.reduce((sum, one) => sum + one.length, 0)) {
      const whole = Buffer.alloc(length);
      parts.reduce((at, one) => at + Buffer.prototype.copy.call(one, whole, at), 0);
      return whole;
    }
    static byteLength(value, encoding) {
      return (typeof value === 'string' ? Buffer.from(value, encoding) : value).byteLength;
    }
    static compare(one, other) {
      const at = one.findIndex((byte, i) => byte !== other[i]);
      return Math.sign(at < 0 || at >= other.length ? one.length - other.length : one[at] - other[at]);
    }
    static isBuffer(value) {
      return value instanceof Buffer;
    }
    static isEncoding(name) {
      return typeof name === 'string' && known(name) !== undefined;
    }
    toString(encoding, start, end) {
      return host.decode(this.subarray(start, end), encodingOf(encoding));
    }
    toJSON() {
      return { type: 'Buffer', data: [...this] };
    }
    slice(start, end) {
      return this.subarray(start, end);
    }
    compare(other) {
      return Buffer.compare(this, other);
    }
    equals(other) {
      return this.compare(other) === 0;
    }
    copy(target, at = 0, start = 0, end = this.length) {
      const part = this.subarray(start, Math.min(end, start + target.length - at));
      target.set(part, at);
      return part.length;
    }
    write(text, ...rest) {
      const [at = 0, length = this.length] = rest.filter((one) => typeof one === 'number');
      return Buffer.from(text, rest.find((one) => typeof one === 'string')).copy(this, at, 0, length);
    }
    fill(value, ...rest) {
      const pattern = patternOf(value, rest.find((one) => typeof one === 'string'));
      this.subarray(...rest.filter((one) => typeof one === 'number')).forEach((_, i, part) => {
        part[i] = pattern[i % pattern.length];
      });
      return this;
    }
    _search(method, value, from, encoding) {
      const [start, name] = typeof from === 'string' ? [undefined, from] : [from < 0 ? from + this.length : from, encoding];
      return this.toString('latin1')[method](patternOf(value, name).toString('latin1'), start);
    }
    indexOf(...all) {
      return this._search('indexOf', ...all);
    }
    lastIndexOf(...all) {
      return this._search('lastIndexOf', ...all);
    }
    includes(...all) {
      return this.indexOf(...all) >= 0;
    }
    /** A view of some bytes, which must exist. */
    _view(at, size) {
      if (!(at >= 0 && at + size <= this.length)) {
        throw new RangeError(`A buffer of ${this.length} bytes has no ${size} at ${at}`);
      }
      return new DataView(this.buffer, this.byteOffset + at, size);
    }
  }

  const method = (name, value) =>
    new Set([name, name.replace('UInt', 'Uint')]).forEach((one) => Object.defineProperty(Buffer.prototype, one, { value, writable: true, configurable: true }));

  /** Defines readNAME and writeNAME for whole numbers; without a size the caller gives it. */
  const wholeNumbers = (name, littleEndian, fixedSize) => {
    const fitted = (size, whole) => (name.includes('UInt') ? BigInt.asUintN(8 * size, whole) : BigInt.asIntN(8 * size, whole));
    const places = (size) => Array.from({ length: size }, (_, i) => [i, BigInt(8 * (littleEndian ? i : size - 1 - i))]);
    method(`read${name}`, function (at = 0, size) {
      const view = this._view(at, fixedSize ?? size);
      const whole = fitted(view.byteLength, places(view.byteLength).reduce((sum, [i, shift]) => sum | (BigInt(view.getUint8(i)) << shift), 0n));
      return name.startsWith('Big') ? whole : Number(whole);
    });
    method(`write${name}`, function (value, at = 0, size) {
      const view = this._view(at, fixedSize ?? size);
      const whole = typeof value === 'bigint' ? value : BigInt(Math.trunc(value));
      if (fitted(view.byteLength, whole) !== whole) {
        throw new RangeError(`${value} is out of the range of write${name}`);
      }
      places(view.byteLength).forEach(([i, shift]) => view.setUint8(i, Number((whole >> shift) & 255n)));
      return at + view.byteLength;
    });
  };
  const fractions = (name, littleEndian, size) => {
    method(`read${name}`, function (at = 0) {
      return this._view(at, size)[`getFloat${8 * size}`](0, littleEndian);
    });
    method(`write${name}`, function (value, at = 0) {
      this._view(at, size)[`setFloat${8 * size}`](0, value, littleEndian);
      return at + size;
    });
  };
  for (const [order, littleEndian] of [['BE', false], ['LE', true]]) {
    for (const type of ['Int', 'UInt']) {
      wholeNumbers(`${type}8`, littleEndian, 1);
      wholeNumbers(`${type}16${order}`, littleEndian, 2);
      wholeNumbers(`${type}32${order}`, littleEndian, 4);
      wholeNumbers(`Big${type}64${order}`, littleEndian, 8);
      wholeNumbers(`${type}${order}`, littleEndian);
    }
    fractions(`Float${order}`, littleEndian, 4);
    fractions(`Double${order}`, littleEndian, 8);
  }

  /** The bytes of an argument that is a text or bytes. */
  tap.bytesOf = (data, encoding) => {
    if (typeof data !== 'string' && !ArrayBuffer.isView(data)) {
      throw new TypeError(`The data must be a string or a buffer, not ${typeof data}`);
    }
    return typeof data === 'string' ? Buffer.from(data, encoding) : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  };

  class TextEncoder {
    encode(text = '') {
      return host.encode(String(text), 'utf8');
    }
  }
  class TextDecoder {
    constructor(encoding = 'utf-8') {
      this.encoding = encoding;
    }
    decode(bytes = []) {
      return Buffer.from(bytes).toString(this.encoding).replace(/^\uFEFF/, '');
    }
  }

  const invalidCharacter = (message) => Object.assign(new Error(message), { name: 'InvalidCharacterError' });
  const btoa = (text) => {
    if (/[^\0-\xff]/.test(text)) {
      throw invalidCharacter('btoa takes only characters of Latin-1');
    }
    return Buffer.from(String(text), 'latin1').toString('base64');
  };
  const atob = (text) => {
    if (/[^A-Za-z0-9+/=\s]/.test(text)) {
      throw invalidCharacter('atob takes only base64');
    }
    return Buffer.from(String(text), 'base64').toString('latin1');
  };
  return { Buffer, TextEncoder, TextDecoder, atob, btoa };
})
