// SPDX-License-Identifier: Apache-2.0
// LangChain's vector store, and the Node driver's helpers for search indexes: node langchain.mjs URI

import assert from 'node:assert/strict';
import {Embeddings} from '@langchain/core/embeddings';
import {MongoDBAtlasVectorSearch} from '@langchain/mongodb';
import {MongoClient} from 'mongodb';

const words = ['coffee', 'strong', 'tea', 'pot'];

/** Stands in for a model: it counts some words. */
class WordEmbeddings extends Embeddings {
  async embedQuery(text) {
    return words.map((word) => text.split(word).length - 1);
  }
  embedDocuments(texts) {
    return Promise.all(texts.map((text) => this.embedQuery(text)));
  }
}

const indexes = [
  {name: 'vectors', type: 'vectorSearch', definition: {fields: [
    {type: 'vector', path: 'embedding', numDimensions: words.length, similarity: 'cosine'}]}},
  // the form in LangChain's own documentation
  {name: 'default', definition: {mappings: {dynamic: true, fields: {
    embedding: {type: 'knnVector', dimensions: words.length, similarity: 'cosine'}, price: {type: 'number'}}}}},
];
const products = [['strong coffee', 240], ['coffee pot', 30], ['tea pot', 25]]
  .map(([pageContent, price]) => ({pageContent, metadata: {price}}));
const ids = (documents) => documents.map((each) => each.metadata._id);

const client = await new MongoClient(process.argv[2]).connect();
try {
  await client.db('langchain').dropDatabase();
  const collection = await client.db('langchain').createCollection('products');
  assert.deepEqual(await collection.createSearchIndexes(indexes), ['vectors', 'default']);
  for (const {name} of indexes) {
    const store = new MongoDBAtlasVectorSearch(new WordEmbeddings({}), {collection, indexName: name});
    // nothing waits for the index
    await store.addDocuments(products, {ids: ['espresso', 'moka', 'teapot']});
    const [[best, score]] = await store.similaritySearchWithScore('strong coffee', 1);
    assert.equal(best.pageContent, 'strong coffee');
    assert.ok(score > 0.999, `${score}`);
    assert.deepEqual(ids(await store.similaritySearch('strong coffee', 2, {preFilter: {price: {$lt: 100}}})), ['moka', 'teapot']);
    assert.deepEqual(ids(await store.asRetriever(1).invoke('tea')), ['teapot']);
    const diverse = await store.maxMarginalRelevanceSearch('strong coffee', {k: 2, lambda: 0.1});
    assert.deepEqual(ids(diverse), ['espresso', 'teapot']);
    await store.delete({ids: ['espresso']});
    assert.deepEqual(ids(await store.similaritySearch('strong coffee', 1)), ['moka']);
  }

  // the package has no retriever for words or for both, so applications write the pipeline
  const fused = await collection.aggregate([{$rankFusion: {input: {pipelines: {
    words: [{$search: {text: {path: 'text', query: 'tea'}}}, {$limit: 5}],
    meaning: [{$vectorSearch: {index: 'vectors', path: 'embedding', queryVector: [1, 0, 0, 1], numCandidates: 50, limit: 5}}],
  }}}}]).toArray();
  assert.deepEqual(fused.map((each) => each._id), ['teapot', 'moka']);

  await collection.updateSearchIndex('default', {mappings: {dynamic: true}});
  await collection.dropSearchIndex('vectors');
  const listed = await collection.listSearchIndexes().toArray();
  assert.deepEqual(listed.map((each) => each.latestDefinition), [{mappings: {dynamic: true}}]);
} finally {
  await client.close();
}
