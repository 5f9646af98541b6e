// SPDX-License-Identifier: Apache-2.0
//
// Logs in, writes and reads with a Node driver that does the first by OP_QUERY: node old.mjs URI
import assert from 'node:assert/strict';
import mongodb from 'mongodb3';

const client = await mongodb.MongoClient.connect(process.argv[2], {useUnifiedTopology: false});
try {
  const stock = client.db('shop').collection('old');
  const {insertedId} = await stock.insertOne({item: 'pear'});
  assert.equal((await stock.findOne({_id: insertedId})).item, 'pear');
} finally {
  await client.close();
}
