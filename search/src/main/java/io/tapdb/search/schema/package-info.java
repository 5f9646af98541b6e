// SPDX-License-Identifier: Apache-2.0
/** What all types of search indexes have in common: their schema, and the ids of records. */
package io.tapdb.search.schema;
