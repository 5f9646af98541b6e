// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import io.tapdb.document.QueryMemory;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.search.text.SearchError;
import java.util.function.IntUnaryOperator;
import org.apache.lucene.util.IntsRefBuilder;
import org.apache.lucene.util.automaton.Automata;
import org.apache.lucene.util.automaton.Automaton;
import org.apache.lucene.util.automaton.Transition;
import org.apache.lucene.util.automaton.UTF32ToUTF8;

/**
 * An automaton over the bytes of terms that may take several ways at once, as in Thompson's
 * construction. It grows in proportion to its pattern, with repetitions written out.
 *
 * <p>A part is appended to a state, and ends in a new one. No edge of the part leads back to the
 * first or on from the last, so parts can be combined by links between those.
 */
final class ByteGraph {
  static final int START = 0;

  /** The end of a list of edges, and the range of a link: an edge that reads no byte. */
  static final int NONE = -1;

  private static final int MAX_EDGES = 1_000_000;

  /** With a share for its states, and for the arrays to grow. */
  private static final int EDGE_BYTES = 48;

  private static final int WORK_OF_EDGE = 8;

  private final WorkMeter meter;
  private final QueryMemory.Part memory;

  /** The first edge of each state. */
  private final IntsRefBuilder firsts = new IntsRefBuilder();

  /** For each edge: the next one of its state, where it leads, and its range of bytes. */
  private final IntsRefBuilder nexts = new IntsRefBuilder();

  private final IntsRefBuilder targets = new IntsRefBuilder();
  private final IntsRefBuilder ranges = new IntsRefBuilder();
  private Automaton anyLetter;

  ByteGraph(WorkMeter meter, QueryMemory.Part memory) {
    this.meter = meter;
    this.memory = memory;
    firsts.append(NONE);
  }

  /** The same language in UTF-8. */
  static Automaton inBytes(Automaton ofLetters) {
    return new UTF32ToUTF8().convert(ofLetters);
  }

  int newState() {
    firsts.append(NONE);
    return firsts.length() - 1;
  }

  void link(int from, int to) {
    edge(from, to, NONE);
  }

  private void edge(int from, int to, int range) {
    if (targets.length() == MAX_EDGES) {
      throw SearchError.of("the regular expression repeats too much");
    }
    meter.count(WORK_OF_EDGE);
    memory.add(EDGE_BYTES);
    nexts.append(firsts.intAt(from));
    firsts.setIntAt(from, targets.length());
    targets.append(to);
    ranges.append(range);
  }

  /** Appends a copy of an automaton over bytes. */
  int append(int from, Automaton part) {
    int base = firsts.length();
    for (int i = 0; i < Math.max(1, part.getNumStates()); i++) {
      firsts.append(NONE);
    }
    int end = newState();
    link(from, base);
    Transition step = new Transition();
    for (int state = 0; state < part.getNumStates(); state++) {
      for (int left = part.initTransition(state, step); left > 0; left--) {
        part.getNextTransition(step);
        edge(base + state, base + step.dest, (step.min << Byte.SIZE) | step.max);
      }
      if (part.isAccept(state)) {
        link(base + state, end);
      }
    }
    return end;
  }

  int appendAnyLetter(int from) {
    anyLetter = anyLetter == null ? inBytes(Automata.makeAnyChar()) : anyLetter;
    return append(from, anyLetter);
  }

  int appendAnyText(int from) {
    return appendLoop(from, this::appendAnyLetter);
  }

  /** Appends any number of a part. */
  int appendLoop(int from, IntUnaryOperator part) {
    int loop = newState();
    link(from, loop);
    link(part.applyAsInt(loop), loop);
    int end = newState();
    link(loop, end);
    return end;
  }

  int states() {
    return firsts.length();
  }

  int firstEdge(int state) {
    return firsts.intAt(state);
  }

  int nextEdge(int edge) {
    return nexts.intAt(edge);
  }

  int target(int edge) {
    return targets.intAt(edge);
  }

  boolean isLink(int edge) {
    return ranges.intAt(edge) == NONE;
  }

  int lowestByte(int edge) {
    return ranges.intAt(edge) >> Byte.SIZE;
  }

  int highestByte(int edge) {
    return ranges.intAt(edge) & 0xff;
  }
}
