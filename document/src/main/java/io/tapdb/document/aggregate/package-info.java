// SPDX-License-Identifier: Apache-2.0
/**
 * Aggregation pipelines: stages that transform rows.
 *
 * <p>{@link io.tapdb.document.aggregate.Pipeline} parses and optimizes a list of {@link
 * io.tapdb.document.aggregate.Stage}s, which are registered by name in {@code Stages}. Each {@code
 * RewriteRule} improves two adjacent stages. The start of a pipeline is pushed down to the query
 * planner as a find ({@link io.tapdb.document.aggregate.PushedDownFind}). {@link
 * io.tapdb.document.aggregate.PipelineContext} adds the stages that the engine implements, and
 * {@link io.tapdb.document.aggregate.CollectionReader} gives stages access to other collections.
 * {@code Group} uses {@code Accumulator}s, registered in {@code Accumulators}.
 */
package io.tapdb.document.aggregate;
