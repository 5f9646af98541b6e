// SPDX-License-Identifier: Apache-2.0
// Binary data, with UUIDs and vectors.
(function (tap) {
  'use strict';
  const { host } = tap;

  const bytes = (...all) => tap.part('node/buffer').Buffer.from(...all);
  const subtypes = { DEFAULT: 0, FUNCTION: 1, BYTE_ARRAY: 2, UUID_OLD: 3, UUID: 4, MD5: 5, ENCRYPTED: 6, COLUMN: 7, SENSITIVE: 8, VECTOR: 9, USER_DEFINED: 128 };
  const vectors = { Int8: 0x03, Float32: 0x27, PackedBit: 0x10 };

  /** A vector is the type of its elements, the number of unused bits at its end, and the elements. */
  const vector = (type, elements, unusedBits = 0) =>
    new Binary([type, unusedBits, ...new Uint8Array(elements.buffer, elements.byteOffset, elements.byteLength)], subtypes.VECTOR);

  class Binary extends tap.Scalar {
    /** Takes bytes, or their text in base64. */
    constructor(data = '', subtype = 0) {
      super(typeof data === 'string' ? host.base64(data) : bytes(data).toString('base64'), Number(subtype));
    }
    static createFromBase64(base64, subtype) {
      return new Binary(String(base64), subtype);
    }
    static createFromHexString(hex, subtype) {
      return new Binary(host.hexToBase64(String(hex)), subtype);
    }
    static fromInt8Array(elements) {
      return vector(vectors.Int8, elements);
    }
    static fromFloat32Array(elements) {
      return vector(vectors.Float32, elements);
    }
    static fromPackedBits(elements, unusedBits) {
      return vector(vectors.PackedBit, elements, unusedBits);
    }
    static fromBits(bits) {
      const packed = new Uint8Array(Math.ceil(bits.length / 8));
      Array.from(bits).forEach((bit, i) => {
        packed[i >> 3] |= bit << (7 - (i % 8));
      });
      return Binary.fromPackedBits(packed, packed.length * 8 - bits.length);
    }
    get sub_type() {
      return this._tag;
    }
    /** A copy of the bytes. */
    get buffer() {
      return bytes(this._text, 'base64');
    }
    get position() {
      return this.length();
    }
    subtype() {
      return this._tag;
    }
    base64() {
      return this._text;
    }
    hex() {
      return host.base64ToHex(this._text);
    }
    length() {
      return (this._text.length / 4) * 3 - (this._text.endsWith('==') ? 2 : this._text.endsWith('=') ? 1 : 0);
    }
    value() {
      return this.buffer;
    }
    read(from, length) {
      return this.buffer.subarray(from, length > 0 ? from + length : undefined);
    }
    write(data, at = this.length()) {
      const all = new Uint8Array(Math.max(this.length(), at + data.length));
      all.set(this.buffer);
      all.set(data, at);
      this._text = bytes(all).toString('base64');
    }
    put(byte) {
      this.write([typeof byte === 'string' ? byte.charCodeAt(0) : typeof byte === 'number' ? byte : byte[0]]);
    }
    _isUuid() {
      return this._tag === subtypes.UUID && this.length() === 16;
    }
    toUUID() {
      if (!this._isUuid()) {
        throw new TypeError('Only 16 bytes of subtype 4 are a UUID');
      }
      return this;
    }
    toBinary() {
      return this;
    }
    toHexString(withDashes = true) {
      return withDashes && this._isUuid() ? this.hex().replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') : this.hex();
    }
    equals(other) {
      return typeof other === 'string' && this._isUuid() ? other.replaceAll('-', '').toLowerCase() === this.hex() : super.equals(other);
    }
    toString(encoding) {
      return encoding === undefined && this._isUuid() ? this.toHexString() : this.buffer.toString(encoding);
    }
    toJSON() {
      return this._isUuid() ? this.toHexString() : this._text;
    }
    _elements(type) {
      const all = this.buffer;
      if (this._tag !== subtypes.VECTOR || all[0] !== vectors[type]) {
        throw new TypeError(`The data are no vector of the type ${type}`);
      }
      return all.buffer.slice(2);
    }
    toInt8Array() {
      return new Int8Array(this._elements('Int8'));
    }
    toFloat32Array() {
      return new Float32Array(this._elements('Float32'));
    }
    toPackedBits() {
      return new Uint8Array(this._elements('PackedBit'));
    }
    toBits() {
      const packed = this.toPackedBits();
      return Int8Array.from({ length: packed.length * 8 - this.buffer[1] }, (_, i) => (packed[i >> 3] >> (7 - (i % 8))) & 1);
    }
  }
  tap.describe(Binary, 'binary');
  Object.entries(subtypes).forEach(([name, number]) => {
    Binary[`SUBTYPE_${name}`] = number;
  });
  Binary.VECTOR_TYPE = vectors;

  const hexOfUuid = (text = host.newUuid()) => {
    const hex = String(text).replaceAll('-', '');
    if (!/^[0-9a-fA-F]{32}$/.test(hex)) {
      throw new TypeError(`'${text}' is no UUID`);
    }
    return hex;
  };

  /** Old drivers stored UUIDs with subtype 3, and reversed these ranges of bytes. */
  const legacyUuid = (...ranges) =>
    function LegacyUUID(text) {
      const all = bytes(hexOfUuid(text), 'hex');
      ranges.forEach(([from, to]) => all.subarray(from, to).reverse());
      return new Binary(all, subtypes.UUID_OLD);
    };

  const makers = {
    BinData: function BinData(subtype, base64 = '') {
      return Binary.createFromBase64(base64, subtype);
    },
    HexData: function HexData(subtype, hex) {
      return Binary.createFromHexString(hex, subtype);
    },
    MD5: function MD5(hex) {
      return Binary.createFromHexString(hex, subtypes.MD5);
    },
    UUID: function UUID(text) {
      return Binary.createFromHexString(hexOfUuid(text), subtypes.UUID);
    },
    LegacyJavaUUID: legacyUuid([0, 8], [8, 16]),
    LegacyCSharpUUID: legacyUuid([0, 4], [4, 6], [6, 8]),
    LegacyPythonUUID: legacyUuid(),
  };
  Object.values(makers).forEach((maker) => tap.standingFor(Binary, maker));
  return { Binary, ...makers };
})
