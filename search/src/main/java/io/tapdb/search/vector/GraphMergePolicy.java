// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.vector;

import io.tapdb.search.vector.graph.GraphWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;

/**
 * Merges segments so that there are few graphs, and a vector is seldom inserted into one twice.
 *
 * <p>A new segment has no graph. Inserting a vector into a graph costs some fifty times as much as
 * copying it with its edges, and a merge begins with a copy of the largest graph. So new segments
 * are merged into the graphs that are up to {@link #GROWTH} times as large, instead of with their
 * equals, and the number of graphs is the logarithm of the size to that base.
 *
 * <p>One graph is built at a time, so the next merge takes what has arrived meanwhile.
 */
final class GraphMergePolicy extends MergePolicy {
  /** Fewer documents are scanned about as fast as a graph is searched. */
  static final int MIN_GRAPH = 2048;

  private static final int GROWTH = 8;

  /** A merge ends when it has so many new documents, so that searches and other indexes go on. */
  private static final int STEP = 32_768;

  /** So many segments that are too few documents for a graph are still merged. */
  private static final int MAX_SMALL_SEGMENTS = 4;

  private static final long MAX_SEGMENT_BYTES = 5L << 30;
  private static final double MAX_DELETED_SHARE = 0.25;

  /** Only segments up to this share of the index are copied into a compound file. */
  private static final double COMPOUND_SHARE = 0.1;

  private final long maxDocuments;

  /**
   * A segment.
   *
   * @param live the number of its documents that are not deleted
   * @param bytes the size of those
   */
  private record Segment(SegmentCommitInfo commit, int live, long bytes) {
    boolean hasGraph() {
      String source = commit.info.getDiagnostics().get(IndexWriter.SOURCE);
      return IndexWriter.SOURCE_MERGE.equals(source) && commit.info.maxDoc() >= MIN_GRAPH;
    }

    boolean hasOlderGraph() {
      return hasGraph() && !GraphWriter.hasWritten(commit.info);
    }

    boolean isWasteful() {
      return live < (1 - MAX_DELETED_SHARE) * commit.info.maxDoc();
    }
  }

  /** The segments that are chosen for a merge. */
  private final class Choice {
    private final List<SegmentCommitInfo> segments = new ArrayList<>();
    private long documents;
    private long bytes;

    /** Adds a segment if it is the first or there is room. */
    void offer(Segment segment) {
      boolean fits =
          documents + segment.live() <= maxDocuments
              && bytes + segment.bytes() <= MAX_SEGMENT_BYTES;
      if (fits || segments.isEmpty()) {
        segments.add(segment.commit());
        documents += segment.live();
        bytes += segment.bytes();
      }
    }

    MergeSpecification merge() {
      MergeSpecification merges = new MergeSpecification();
      merges.add(new OneMerge(segments));
      return merges;
    }
  }

  /**
   * A policy for graphs that are built on the heap.
   *
   * @param heapBytes what one merge may take
   */
  GraphMergePolicy(long heapBytes, int maxEdges) {
    super(COMPOUND_SHARE, DEFAULT_MAX_CFS_SEGMENT_SIZE);
    // twice the edges on the lowest level, with as much again to spare; chains of copies; a walk
    long bytesOfNode = 2L * maxEdges * (Integer.BYTES + Float.BYTES) + 160;
    maxDocuments = Math.max(2L * MIN_GRAPH, heapBytes / bytesOfNode);
  }

  @Override
  public MergeSpecification findMerges(
      MergeTrigger trigger, SegmentInfos infos, MergeContext context) throws IOException {
    List<Segment> segments = available(infos, context);
    List<Segment> graphs = segments.stream().filter(Segment::hasGraph).toList();
    long step = Math.max(STEP, graphs.isEmpty() ? 0 : graphs.getLast().live() / GROWTH + 1);
    Choice choice = new Choice();
    for (Segment segment : segments.reversed()) {
      if (!segment.hasGraph() && choice.documents < step) {
        choice.offer(segment);
      }
    }
    if (choice.documents < MIN_GRAPH || isBusy(context)) {
      MergeSpecification small = ofSmall(segments);
      return small == null ? findForcedDeletesMerges(infos, context) : small;
    }
    for (Segment graph : graphs) {
      if (graph.live() <= GROWTH * choice.documents) {
        choice.offer(graph);
      }
    }
    return choice.merge();
  }

  /** Merges the smallest segments into one without a graph, if they are enough to be worth it. */
  private MergeSpecification ofSmall(List<Segment> segments) {
    Choice choice = new Choice();
    for (Segment segment : segments) {
      if (choice.documents + segment.live() < MIN_GRAPH) {
        choice.offer(segment);
      }
    }
    return choice.segments.size() >= MAX_SMALL_SEGMENTS ? choice.merge() : null;
  }

  private static boolean isBusy(MergeContext context) {
    return !context.getMergingSegments().isEmpty();
  }

  @Override
  public MergeSpecification findForcedMerges(
      SegmentInfos infos, int most, Map<SegmentCommitInfo, Boolean> eligible, MergeContext context)
      throws IOException {
    List<Segment> segments =
        available(infos, context).stream()
            .filter(one -> eligible.containsKey(one.commit()))
            .toList();
    Choice choice = new Choice();
    segments.stream().limit(Math.max(0, segments.size() - most + 1)).forEach(choice::offer);
    if (choice.segments.size() < 2) {
      // the results of forced merges are not eligible, so this ends
      return alone(
          segments.stream().filter(one -> one.hasOlderGraph() && eligible.get(one.commit())),
          context);
    }
    return isBusy(context) ? null : choice.merge();
  }

  @Override
  public MergeSpecification findForcedDeletesMerges(SegmentInfos infos, MergeContext context)
      throws IOException {
    return alone(available(infos, context).stream().filter(Segment::isWasteful), context);
  }

  /** Rewrites the first of some segments. */
  private MergeSpecification alone(Stream<Segment> segments, MergeContext context) {
    Choice choice = new Choice();
    segments.limit(1).forEach(choice::offer);
    return choice.segments.isEmpty() || isBusy(context) ? null : choice.merge();
  }

  /** The segments that are in no merge, from the smallest to the largest. */
  private List<Segment> available(SegmentInfos infos, MergeContext context) throws IOException {
    List<Segment> segments = new ArrayList<>();
    for (SegmentCommitInfo commit : infos) {
      if (!context.getMergingSegments().contains(commit)) {
        int live = commit.info.maxDoc() - context.numDeletesToMerge(commit);
        segments.add(new Segment(commit, live, size(commit, context)));
      }
    }
    segments.sort(Comparator.comparingInt(Segment::live));
    return segments;
  }
}
