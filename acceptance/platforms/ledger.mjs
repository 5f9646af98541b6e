// SPDX-License-Identifier: Apache-2.0
// Writes documents, notes what the node has acknowledged, and later compares the node with those notes.

import assert from 'node:assert/strict';
import {createHash, randomInt} from 'node:crypto';
import {existsSync, readFileSync, writeFileSync} from 'node:fs';

/** In every document, so that a disk can tell that it holds one. */
export const MARK = 'written for the ledger';

/** Large documents only have to fill the oplog, so they replace each other. */
const LARGE = {repeats: 200, keys: 8};

function documentOf(_id, version) {
  const isLarge = _id.startsWith('large');
  const outputLength = isLarge ? 2000 : 50 + ((version * 7919) % 1500);
  const noise = createHash('shake128', {outputLength}).update(`${_id} ${version}`).digest('hex');
  return {_id, version, mark: MARK, noise: noise.repeat(isLarge ? LARGE.repeats : 1)};
}

export class Ledger {
  #file;
  #collection;
  #lastVersion = 0;

  /** By _id, the versions that a document may have: the acknowledged one, and one that is under way. Null is none. */
  #allowed = {};

  /** The writes that this process has had acknowledged. */
  acknowledged = 0;

  /** Continues the ledger in that file, if there is one. */
  constructor(file, client) {
    this.#file = file;
    this.#collection = client.db('test').collection('ledger');
    if (existsSync(file)) {
      [this.#lastVersion, this.#allowed] = JSON.parse(readFileSync(file, 'utf8'));
    }
  }

  save() {
    writeFileSync(this.#file, JSON.stringify([this.#lastVersion, this.#allowed]));
  }

  /** Inserts, replaces and deletes small documents, one at a time, while the condition holds. */
  async writeSmall(writeConcern, goesOn) {
    const own = [];
    while (goesOn()) {
      const dice = own.length === 0 ? 9 : randomInt(10);
      if (dice >= 4) {
        own.push(`small ${this.#lastVersion + 1}`);
      }
      await this.#write(dice >= 4 ? own.at(-1) : own[randomInt(own.length)], dice > 0, writeConcern);
    }
  }

  /** Replaces large documents while the condition holds; for one writer at a time. */
  async writeLarge(writeConcern, goesOn) {
    while (goesOn()) {
      await this.#write(`large ${randomInt(LARGE.keys)}`, true, writeConcern);
    }
  }

  async #write(_id, stays, writeConcern) {
    const version = stays ? ++this.#lastVersion : null;
    (this.#allowed[_id] ??= [null]).push(version);
    await (stays
      ? this.#collection.replaceOne({_id}, documentOf(_id, version), {upsert: true, writeConcern})
      : this.#collection.deleteOne({_id}, {writeConcern}));
    this.#allowed[_id] = [version];
    this.acknowledged++;
  }

  async createIndex() {
    await this.#collection.createIndex({version: 1});
  }

  /**
   * Fails unless the node has every acknowledged write, whole, and nothing that was never sent. What it has of the
   * writes that were under way has to stay from now on. Returns the number of documents.
   */
  async check() {
    const found = new Map();
    for await (const document of this.#collection.find()) {
      assert(document._id in this.#allowed, `${document._id} was never written`);
      assert.deepEqual(document, documentOf(document._id, document.version));
      found.set(document._id, document.version);
    }
    const lost = [];
    for (const [_id, versions] of Object.entries(this.#allowed)) {
      const version = found.get(_id) ?? null;
      if (!versions.includes(version)) {
        lost.push(`'${_id}' has version ${version} instead of ${versions[0]}`);
      }
      this.#allowed[_id] = [version];
    }
    assert(lost.length === 0, `acknowledged writes to ${lost.length} documents are lost: ${lost[0]}`);
    assert(found.size > 0, 'the ledger has no documents');
    assert.equal(await this.#collection.countDocuments({version: {$gt: 0}}, {hint: {version: 1}}), found.size);
    const report = await this.#collection.db.command({validate: 'ledger', full: true});
    assert(report.valid, JSON.stringify(report));
    return found.size;
  }
}
