// SPDX-License-Identifier: Apache-2.0
/**
 * Runs and explains queries. {@link io.tapdb.engine.query.Queries} parses a request, has it planned
 * and returns a cursor; {@link io.tapdb.engine.query.Aggregations} does the same for the beginning
 * of a pipeline and runs the other stages over its results.
 */
package io.tapdb.engine.query;
