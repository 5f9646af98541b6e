// SPDX-License-Identifier: Apache-2.0
// The hashes and random values of the module `crypto` of Node.js.
(function (tap) {
  'use strict';
  const { host } = tap;
  const { Buffer } = tap.part('node/buffer');

  /** Collects data for a digest of the host. */
  class Hash {
    #digest;
    constructor(digest) {
      this.#digest = digest;
    }
    #open() {
      if (this.#digest === null) {
        throw new Error('digest() has been called already');
      }
      return this.#digest;
    }
    update(data, encoding) {
      host.addToDigest(this.#open(), tap.bytesOf(data, encoding));
      return this;
    }
    digest(encoding) {
      const bytes = Buffer.from(host.finishDigest(this.#open()));
      this.#digest = null;
      return encoding === undefined || encoding === 'buffer' ? bytes : bytes.toString(encoding);
    }
  }

  const range = 2 ** 48;
  const crypto = {
    createHash: (algorithm) => new Hash(host.startHash(String(algorithm))),
    createHmac: (algorithm, key) => new Hash(host.startHmac(String(algorithm), tap.bytesOf(key))),
    hash: (algorithm, data, encoding = 'hex') => crypto.createHash(algorithm).update(data).digest(encoding),
    getHashes: () => host.hashNames(),
    pbkdf2Sync: (password, salt, rounds, length, algorithm) =>
      Buffer.from(host.pbkdf2(String(algorithm), tap.bytesOf(password), tap.bytesOf(salt), Number(rounds), Number(length))),
    randomBytes(size, done) {
      const bytes = Buffer.from(host.randomBytes(Number(size)));
      return done === undefined ? bytes : tap.part('node/process').nextTick(done, null, bytes);
    },
    getRandomValues(array) {
      tap.bytesOf(array).set(crypto.randomBytes(array.byteLength));
      return array;
    },
    randomUUID: () => host.newUuid(),
    randomInt(...bounds) {
      const [min, max] = bounds.length === 1 ? [0, ...bounds] : bounds;
      const count = max - min;
      if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max) || count <= 0 || count >= range) {
        throw new RangeError('randomInt takes whole numbers, of which the second is larger by less than 2 ** 48');
      }
      for (;;) {
        // the numbers of the last, incomplete round would favour small results
        const drawn = crypto.randomBytes(6).readUIntBE(0, 6);
        if (drawn < range - (range % count)) {
          return min + (drawn % count);
        }
      }
    },
    timingSafeEqual(one, other) {
      if (one.byteLength !== other.byteLength) {
        throw new RangeError('timingSafeEqual takes buffers of the same length');
      }
      return host.areEqualBytes(tap.bytesOf(one), tap.bytesOf(other));
    },
  };
  return tap.refusing(crypto, 'crypto', 'createCipheriv createDecipheriv createSign createVerify generateKeyPairSync scryptSync');
})
