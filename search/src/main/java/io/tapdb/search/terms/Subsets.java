// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.search.text.SearchError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.util.IntsRef;
import org.apache.lucene.util.IntsRefBuilder;
import org.apache.lucene.util.automaton.Automaton;

/**
 * Makes a {@link ByteGraph} deterministic: each state of the result is a set of the graph's. There
 * may be exponentially many, and so each step is counted and charged.
 */
final class Subsets {
  /** A step through any letter takes eight. */
  private static final int MAX_STATES = 150_000;

  /** Edges and states that are looked at; some tenths of a second. */
  private static final long MAX_WORK = 40_000_000;

  private static final int STATE_BYTES = 112;
  private static final int TRANSITION_BYTES = 32;

  private final ByteGraph graph;
  private final int[] ends;
  private final WorkMeter meter;
  private final QueryMemory.Part memory;
  private final Automaton result = new Automaton();
  private final List<IntsRef> sets = new ArrayList<>();
  private final Map<IntsRef, Integer> numbers = new HashMap<>();

  /** The states that one byte leads to, and for each state when it was last among them. */
  private final IntsRefBuilder reached = new IntsRefBuilder();

  private final int[] reachedIn;
  private int round = 1;

  private final IntsRefBuilder set = new IntsRefBuilder();
  private final IntsRefBuilder edges = new IntsRefBuilder();
  private final BitSet bounds = new BitSet();
  private long work;

  private Subsets(ByteGraph graph, int[] ends, WorkMeter meter, QueryMemory.Part memory) {
    this.graph = graph;
    this.ends = ends;
    this.meter = meter;
    this.memory = memory;
    reachedIn = new int[graph.states()];
  }

  /** Accepts the terms that lead from the start of a graph to all of some last states. */
  static Automaton of(ByteGraph graph, WorkMeter meter, QueryMemory.Part memory, int... ends) {
    return new Subsets(graph, ends, meter, memory).build();
  }

  private Automaton build() {
    reach(ByteGraph.START);
    numberOfReached();
    for (int state = 0; state < sets.size(); state++) {
      gatherEdges(sets.get(state));
      int low = bounds.nextSetBit(0);
      for (int next = bounds.nextSetBit(low + 1); next > 0; next = bounds.nextSetBit(low + 1)) {
        follow(low);
        if (reached.length() > 0) {
          memory.add(TRANSITION_BYTES);
          result.addTransition(state, numberOfReached(), low, next - 1);
        }
        low = next;
      }
    }
    result.finishState();
    return result;
  }

  /** Finds the edges that leave some states, and the bytes at which their ranges begin or end. */
  private void gatherEdges(IntsRef states) {
    edges.clear();
    bounds.clear();
    for (int state : states.ints) {
      for (int edge = graph.firstEdge(state); edge != ByteGraph.NONE; edge = graph.nextEdge(edge)) {
        if (!graph.isLink(edge)) {
          edges.append(edge);
          bounds.set(graph.lowestByte(edge));
          bounds.set(graph.highestByte(edge) + 1);
        }
      }
    }
  }

  private void follow(int label) {
    count(edges.length());
    round++;
    reached.clear();
    for (int i = 0; i < edges.length(); i++) {
      int edge = edges.intAt(i);
      if (graph.lowestByte(edge) <= label && label <= graph.highestByte(edge)) {
        reach(graph.target(edge));
      }
    }
  }

  private void reach(int state) {
    if (reachedIn[state] != round) {
      reachedIn[state] = round;
      reached.append(state);
    }
  }

  /** Follows all links, and returns the state of the result for what has been reached. */
  private int numberOfReached() {
    set.clear();
    int looked = 0;
    for (int i = 0; i < reached.length(); i++) {
      int state = reached.intAt(i);
      // a state that has only links does not tell two sets apart
      boolean matters = graph.firstEdge(state) == ByteGraph.NONE;
      for (int edge = graph.firstEdge(state); edge != ByteGraph.NONE; edge = graph.nextEdge(edge)) {
        looked++;
        if (graph.isLink(edge)) {
          reach(graph.target(edge));
        } else {
          matters = true;
        }
      }
      if (matters) {
        set.append(state);
      }
    }
    count(looked + 2L * set.length());
    Arrays.sort(set.ints(), 0, set.length());
    Integer known = numbers.get(set.get());
    return known == null ? add() : known;
  }

  private int add() {
    if (sets.size() == MAX_STATES) {
      throw tooComplex();
    }
    memory.add(STATE_BYTES + (long) Integer.BYTES * set.length());
    IntsRef states = set.toIntsRef();
    int number = result.createState();
    sets.add(states);
    numbers.put(states, number);
    boolean accepts = true;
    for (int end : ends) {
      accepts &= reachedIn[end] == round;
    }
    result.setAccept(number, accepts);
    return number;
  }

  private void count(long more) {
    meter.count(more);
    work += more;
    if (work > MAX_WORK) {
      throw tooComplex();
    }
  }

  private static RuntimeException tooComplex() {
    return SearchError.of(
        "a pattern of the query is too complex: use fewer wildcards, repetitions or optional parts");
  }
}
