// SPDX-License-Identifier: Apache-2.0
// A disk with a volatile write cache, which QEMU reaches by the protocol NBD. Its content is in a file.

import assert from 'node:assert/strict';
import {once} from 'node:events';
import {fstatSync, openSync, readSync, writeSync} from 'node:fs';
import {createServer} from 'node:net';

const SECTOR = 512;
const OPTION = {go: 7};
const REPLY = {done: 1, info: 3, unsupported: 2 ** 31 + 1};
const COMMAND = {read: 0, write: 1, flush: 3};

/** Big-endian numbers, each given as its bytes and its value. */
function pack(...numbers) {
  return Buffer.from(numbers.map(([bytes, value]) => value.toString(16).padStart(2 * bytes, '0')).join(''), 'hex');
}

/** Returns a function that reads exactly so many bytes from a socket. */
function readerOf(socket) {
  const chunks = socket[Symbol.asyncIterator]();
  let rest = Buffer.alloc(0);
  return async (length) => {
    const parts = [rest];
    for (let have = rest.length; have < length; have += parts.at(-1).length) {
      const {value, done} = await chunks.next();
      assert(!done, 'the guest has ended');
      parts.push(value);
    }
    const all = parts.length === 1 ? rest : Buffer.concat(parts);
    rest = all.subarray(length);
    return all.subarray(0, length);
  };
}

export class Disk {
  #file;
  #hasPower = true;

  /** The writes since the last flush, in order, each with its offset, its data and what was there before. */
  cache = [];

  /** Called when the guest asks for a flush. The disk does nothing until the promise of this function settles. */
  beforeFlush = async () => {};

  constructor(path) {
    this.#file = openSync(path, 'r+');
  }

  /** Listens on a Unix socket, and returns when the guest has sent its first request. */
  async attach(path) {
    const [socket] = await once(createServer().listen(path), 'connection');
    const read = readerOf(socket);
    await this.#negotiate(read, socket);
    await this.#answer(read, socket);
    // a failure ends the process, as an unhandled rejection
    void (async () => {
      while (this.#hasPower) {
        await this.#answer(read, socket);
      }
    })();
  }

  /**
   * Cuts the power. Each write in the cache is kept whole with that chance. Of the others, half are lost and half are
   * torn: each of their sectors has that chance. Returns how many sectors were cached, and how many are lost.
   */
  cut(chance) {
    this.#hasPower = false;
    for (const {offset, before} of this.cache.toReversed()) {
      writeSync(this.#file, before, 0, before.length, offset);
    }
    const sectors = {cached: 0, lost: 0};
    for (const {offset, data} of this.cache) {
      const chanceOfSector = Math.random() < chance ? 1 : Math.random() < 0.5 ? 0 : chance;
      for (let at = 0; at < data.length; at += SECTOR) {
        sectors.cached++;
        if (Math.random() < chanceOfSector) {
          writeSync(this.#file, data, at, SECTOR, offset + at);
        } else {
          sectors.lost++;
        }
      }
    }
    return sectors;
  }

  async #negotiate(read, socket) {
    // the "fixed newstyle" handshake
    socket.write(Buffer.concat([Buffer.from('NBDMAGICIHAVEOPT'), pack([2, 1])]));
    await read(4);
    for (;;) {
      const header = await read(16);
      const option = header.readUInt32BE(8);
      await read(header.readUInt32BE(12));
      const reply = (type, data = pack()) =>
        socket.write(Buffer.concat([pack([8, 0x3e889045565a9n], [4, option], [4, type], [4, data.length]), data]));
      if (option === OPTION.go) {
        // the size, and of all optional commands only the flush
        reply(REPLY.info, pack([2, 0], [8, fstatSync(this.#file).size], [2, 0b101]));
        reply(REPLY.done);
        return;
      }
      reply(REPLY.unsupported);
    }
  }

  async #answer(read, socket) {
    const request = await read(28);
    const command = request.readUInt16BE(6);
    const offset = Number(request.readBigUInt64BE(16));
    const length = request.readUInt32BE(24);
    assert([COMMAND.read, COMMAND.write, COMMAND.flush].includes(command), `the disk has no command ${command}`);
    const data = command === COMMAND.write ? await read(length) : null;
    if (command === COMMAND.flush) {
      await this.beforeFlush();
    }
    if (!this.#hasPower) {
      return;
    }
    const present = Buffer.alloc(length);
    readSync(this.#file, present, 0, length, offset);
    if (command === COMMAND.write) {
      this.cache.push({offset, data, before: present});
      writeSync(this.#file, data, 0, length, offset);
    } else if (command === COMMAND.flush) {
      this.cache = [];
    }
    const header = [pack([4, 0x67446698], [4, 0]), request.subarray(8, 16)];
    socket.write(Buffer.concat(command === COMMAND.read ? [...header, present] : header));
  }
}
